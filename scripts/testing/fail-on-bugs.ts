// Fails any test in which a simulated program hits a JavaScript error. The cluster would otherwise
// restart the program, and the test could pass. A test that provokes one calls `takeBugs` itself.
import { afterAll, afterEach } from 'vitest';
import { takeBugs } from '#kernel/bugs.ts';

function failOnBugs(): void {
  const [cause] = takeBugs();
  if (cause !== undefined) throw new Error(`a simulated program hit ${String(cause)}`, { cause });
}

takeBugs();
afterEach(failOnBugs);
afterAll(failOnBugs);
