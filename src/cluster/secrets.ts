// The keys that a whole cluster shares.
import type { Random } from '#kernel/host.ts';
import { createRandom } from '#kernel/random.ts';
import {
  authoritySpecs,
  createAuthority,
  type Authorities,
} from '#programs/tools/kubeadm/certificates.ts';

export interface Secrets {
  readonly authorities: Authorities;
  readonly serviceAccountKey: string;
  /** The random generator, which goes on to generate the first machines' keys. */
  readonly random: Random;
}

/** The keys depend only on the seed. The CA certificates are valid from `epochMs`. */
export function drawSecrets(seed: number, epochMs: number): Secrets {
  const random = createRandom(seed, 'pki');
  const authorities = Object.fromEntries(
    authoritySpecs.map((spec) => [spec.name, createAuthority(random, spec, epochMs)]),
  ) as unknown as Authorities;

  return { authorities, serviceAccountKey: random.hex(32), random };
}
