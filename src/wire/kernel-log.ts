// The kernel's messages, a log file of the machine. The runtime writes it in the kernel's place,
// and dmesg reads it.

export const kernelLog = '/var/log/kern.log';

export interface KernelMessage {
  readonly wallMs: number;
  readonly text: string;
}
