// The types of page-rules.mjs, for its test.
export function findPageProblems(sources: Readonly<Record<string, string>>): string[];
