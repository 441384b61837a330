// The types of licenses.mjs, which build-package.mjs runs without a compiler.
export function printLicenses(bundledFiles: Iterable<string>): string;
