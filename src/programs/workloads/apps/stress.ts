// stress, which the documentation uses to demonstrate limits. It uses the memory and CPU that its
// flags specify.
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import type { Program } from '#kernel/host.ts';
import { imageProgram } from '#images/image-content.ts';

const stressNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, words) {
    logIgnoredFlags(
      host,
      name,
      words,
      /^(c|cpu|i|io|m|vm|vm-(bytes|hang|keep)|t|timeout|v|verbose|q|quiet)$/,
    );

    const args = words.flatMap((word) => word.split('='));
    const value = (...names: readonly string[]): string | undefined => {
      const at = args.findIndex((arg) => names.includes(arg));
      return at < 0 ? undefined : args[at + 1];
    };

    const workers = (kind: string, letter: string): number =>
      Number(value(`--${kind}`, `-${letter}`) ?? 0);
    const [cpu, io, vm] = [workers('cpu', 'c'), workers('io', 'i'), workers('vm', 'm')];
    if (cpu + io + vm === 0) {
      host.output.write(
        "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n",
      );

      return 0;
    }

    const [, amount = '0', unit = ''] =
      /^(\d+)([KMG%]?)/.exec((value('--vm-bytes') ?? '256M').toUpperCase()) ?? [];
    const bytes =
      unit === '%'
        ? (host.proc.hardware().memoryBytes * Number(amount)) / 100
        : wholeValue(unit === '' ? amount : `${amount}${unit}i`);
    const [, length = Infinity, period = ''] =
      /^(\d+)([mh]?)/.exec(value('--timeout', '-t') ?? '') ?? [];
    const seconds = Number(length) * ({ m: 60, h: 3600 }[period] ?? 1);
    host.output.write(
      `${name}: info: [1] dispatching hogs: ${cpu} cpu, ${io} io, ${vm} vm, 0 hdd\n`,
    );
    // stress-ng divides the amount among its workers.
    host.usage.memoryBytes = 1_000_000 + (name === 'stress' ? vm : Math.min(vm, 1)) * bytes;

    const startedMs = host.clock.nowMs();
    const terminate = host.signals.catchTerminate();
    while (!terminate.isSet && host.clock.nowMs() - startedMs < seconds * 1000) {
      yield* host.clock.sleep(1000);
      host.usage.cpuMs += 1000 * (cpu + vm * 0.2);
    }

    host.output.write(
      `${name}: info: [1] successful run completed in ${Math.round((host.clock.nowMs() - startedMs) / 1000)}s\n`,
    );

    return 0;
  },
});

export const stress = stressNamed('stress');
export const stressNg = stressNamed('stress-ng');

/**
 * The entry point of `vish/stress`, which the documentation uses to demonstrate CPU limits:
 * `-cpus 2 -mem-total 150Mi`.
 */
export const vishStress: Program = {
  name: imageProgram('vish-stress'),
  *main(host, args) {
    const words = args.flatMap((arg) => arg.split('='));
    const value = (name: string) =>
      words.find((_, at) => words[at - 1]?.replace(/^--?/, '') === name) ?? '0';
    host.output.error(`Allocating "${value('mem-total')}" memory\n`);
    host.usage.memoryBytes = 1_000_000 + wholeValue(value('mem-total'));
    for (;;) {
      yield* host.clock.sleep(1000);
      host.usage.cpuMs += 1000 * (Number(value('cpus')) || 0);
    }
  },
};
