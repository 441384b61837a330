import type { SourceFile } from 'typescript';

export function findFaultSideProblems(path: string, file: SourceFile): string[];
