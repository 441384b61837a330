// CEL selectors of devices: `device.capacity['gpu.example.com'].memory.compareTo(quantity('10Gi'))
// >= 0`.
import { cel } from '../cel/engine.ts';
import type { Compiled, Program } from '../cel/environment.ts';
import { opaqueType } from '#lang/cel/function.ts';
import { readQuantity } from '../cel/library/quantity.ts';
import { readSemver } from '../cel/library/semver.ts';
import { bool, dyn, formatType, mapOf, objectOf, string } from '#lang/cel/types.ts';
import { BuiltMap, type CelMap, type CelValue, fromJson, typeOfValue } from '#lang/cel/values.ts';
import type { Device, DeviceAttribute } from '../generated/resource-v1.ts';

const fieldTypes = new Map([
  ['driver', string],
  ['allowMultipleAllocations', bool],
  ['attributes', mapOf(string, mapOf(string, dyn))],
  ['capacity', mapOf(string, mapOf(string, opaqueType('kubernetes.Quantity')))],
]);
const deviceType = objectOf('kubernetes.DRADevice', (name) => fieldTypes.get(name));

export function compileDeviceSelector(expression: string): Compiled {
  const { program, error } = cel()
    .environment({ variables: { device: deviceType } })
    .compile(expression);
  if (program === undefined) return { error: `compilation failed: ${error}` };
  if (program.type.kind === 'bool' || program.type.kind === 'dyn') return { program };
  return { error: `must evaluate to bool or the unknown type, not ${formatType(program.type)}` };
}

/** An attribute or capacity without a domain belongs to the driver's domain. */
export const qualified = (name: string, driver: string): string =>
  name.includes('/') ? name : `${driver}/${name}`;

/**
 * Groups entries by domain. An unknown domain is an empty map, so that `has()` works on the devices
 * of other drivers.
 */
function byDomain<T>(
  driver: string,
  entries: Readonly<Record<string, T>>,
  convert: (entry: T) => CelValue,
): CelMap {
  const domains = new Map<CelValue, BuiltMap>();
  for (const [key, entry] of Object.entries(entries)) {
    const [domain = '', name = ''] = qualified(key, driver).split('/');
    const values = domains.get(domain) ?? new BuiltMap();
    values.put(name, convert(entry));
    domains.set(domain, values);
  }

  return {
    isMap: true,
    get: (domain) => domains.get(domain) ?? new BuiltMap(),
    keys: () => [...domains.keys()],
  };
}

const attributeValue = (attribute: DeviceAttribute): CelValue =>
  attribute.version === undefined
    ? fromJson(attribute.int ?? attribute.bool ?? attribute.string)
    : readSemver(attribute.version);

/** Whether the device matches, or the text of a runtime error. */
export function matchDevice(program: Program, driver: string, device: Device): boolean | string {
  const { value, error } = cel().evaluate(program, () => {
    const fields = new BuiltMap(deviceType);
    fields.put('driver', driver);
    fields.put('allowMultipleAllocations', device.allowMultipleAllocations === true);
    fields.put('attributes', byDomain(driver, device.attributes ?? {}, attributeValue));
    fields.put(
      'capacity',
      byDomain(driver, device.capacity ?? {}, (capacity) =>
        readQuantity(String(capacity?.value ?? 0)),
      ),
    );

    return fields;
  });
  if (error !== undefined) return error;
  return typeof value === 'boolean'
    ? value
    : `CEL result of type ${formatType(typeOfValue(value))} could not be converted to bool`;
}
