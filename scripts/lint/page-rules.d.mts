// The types of page-rules.mjs, for its test.
import type { SourceFile } from 'typescript';

export function findPageProblems(files: readonly SourceFile[]): string[];
