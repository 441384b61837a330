// Starts a program that must not outlive this process. No handler runs after a SIGKILL, so a small
// guard process watches for that case.
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import type { Readable } from 'node:stream';

/** The OS closes the guard's stdin when the process holding the other end dies, for any reason. */
const guardCode = "process.stdin.on('close', () => process.kill(Number(process.argv[1]))).resume()";

export function spawnTethered(
  program: string,
  args: readonly string[],
): ChildProcessByStdio<null, Readable, null> {
  const child = spawn(program, args, { stdio: ['inherit', 'pipe', 'inherit'] });
  if (child.pid === undefined) return child;

  const guard = spawn(process.execPath, ['-e', guardCode, String(child.pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // The child's PID may soon be reused.
  child.on('exit', () => guard.kill());
  process.on('exit', () => {
    guard.kill();
    child.kill();
  });

  return child;
}
