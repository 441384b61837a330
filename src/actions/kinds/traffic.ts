// Starts, changes or stops a named client that sends HTTP requests at a steady rate.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts, withDetails } from '#text/text.ts';

const entranceSchema = v.strictObject({
  /** The Service that lets visitors in, as `name.namespace`: the app's or a controller's. Or an IP address. */
  through: field.name,
  port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
  /** What to ask a controller for. `object` is the Ingress or HTTPRoute, as `Kind/namespace/name`. */
  route: v.exactOptional(
    v.strictObject({
      object: field.name,
      host: v.exactOptional(field.name),
      path: field.name,
      tls: v.boolean(),
    }),
  ),
});
export type Entrance = v.InferOutput<typeof entranceSchema>;

const schema = v.strictObject({
  do: v.literal('traffic'),
  name: field.name,
  /** A Service as `name.namespace`, or an address. */
  target: field.name,
  /** Without it, visitors are routed straight to the target's cluster IP. */
  entrance: v.exactOptional(entranceSchema),
  /** 0 stops the client. */
  ratePerSecond: v.pipe(v.number(), v.minValue(0), v.maxValue(1000)),
  /** For a server that doesn't speak HTTP. A request only has to connect. */
  protocol: v.exactOptional(v.literal('tcp')),
  /** HTTP requests reuse an open connection. Otherwise each one opens its own. */
  keepAlive: v.exactOptional(v.literal(true)),
  /** Terrarium sent it by itself, as part of the input before it. */
  isAutomatic: v.exactOptional(v.literal(true)),
});

/** The scene also uses these for visitors that weren't started by an action. */
export const trafficTexts = defineTexts('input', {
  'stop-traffic': 'You stopped the traffic.',
  traffic: 'You started sending {{rate, request|requests}} per second to {{target}}.',
  'kept-traffic':
    'You started sending {{rate, request|requests}} per second to {{target}}, keeping connections open.',
});

export const traffic: ActionKind<typeof schema> = {
  schema,
  apply(world, { name, target, ratePerSecond, protocol, entrance, keepAlive }) {
    const machine =
      world.machines.find((each) => each.name === 'traffic') ?? world.machine('laptop');
    const process = `traffic/${name}`;
    // Changing the rate requires a new process.
    if (machine.processes().some((each) => each.name === process)) machine.kill(process);

    const args = [`--name=${name}`, `--target=${target}`, `--rate=${ratePerSecond}`];
    if (protocol !== undefined) args.push(`--protocol=${protocol}`);
    if (entrance !== undefined) args.push(`--entrance=${JSON.stringify(entrance)}`);
    if (keepAlive) args.push('--keep-alive');
    if (ratePerSecond > 0)
      world.spawn(machine.name, { program: 'traffic', name: process, args, privileged: true });
  },
  describe({ name, target, ratePerSecond, keepAlive }) {
    if (ratePerSecond === 0)
      return { level: 'info', sentence: withDetails(trafficTexts['stop-traffic'](), { name }) };

    const text = trafficTexts[keepAlive ? 'kept-traffic' : 'traffic'];
    return {
      level: 'info',
      sentence: withDetails(text({ target, rate: ratePerSecond }), { name }),
    };
  },
};
