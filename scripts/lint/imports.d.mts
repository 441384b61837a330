// The types of imports.mjs, for its test.
import type { SourceFile } from 'typescript';

export function findImportProblems(files: ReadonlyMap<string, SourceFile>): string[];
