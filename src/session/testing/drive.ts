// Drives a session in a test. The test controls real time, and the session's messages are recorded
// and applied as a page would apply them.
import { hashText } from '#kernel/hash.ts';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { OpenWorld } from '../run/open-world.ts';
import type { Command } from '#actions/command.ts';
import type { Control, Dot, Frame, Query, TerminalOutput } from '../protocol.ts';
import type { Moment } from '#scene/record/moments.ts';
import type { Run } from '#actions/run.ts';
import type { CommandReply, SessionEvent } from '../connection.ts';
import { LocalSession } from '../local-session.ts';
import type { Session } from '../session.ts';

export class Driver {
  readonly session: Session;
  readonly scene = new Map<string, SceneRecord>();
  readonly frames: Frame[] = [];
  readonly dots: Dot[] = [];
  moments: Moment[] = [];
  terminal: TerminalOutput[] = [];
  run: Run | undefined;
  crash: string | undefined;
  restarts = 0;
  /** Whether the replay differed from the landmark that it was started with. */
  differs: boolean | undefined;
  private realMs = 0;
  private readonly local: LocalSession;
  private readonly replies: (CommandReply | undefined)[] = [];

  constructor(open: OpenWorld) {
    // The clock is frozen while the session works, so it never runs out of budget and tests don't
    // depend on the machine's speed.
    this.local = new LocalSession({ open, realMs: () => this.realMs }, (event) => this.take(event));
    this.session = this.local.session;
  }

  private take(message: SessionEvent): void {
    switch (message.kind) {
      case 'frame':
        applyDiff(this.scene, message.frame.diff);
        this.frames.push(message.frame);
        this.moments.push(...message.frame.moments);
        this.dots.push(...message.frame.dots);
        break;
      case 'restart':
        this.restarts++;
        this.scene.clear();
        for (const record of message.scene) this.scene.set(record.id, record);
        this.moments = [...message.moments];
        this.terminal = [...message.terminal];
        this.run = message.run;
        this.frames.length = 0;
        break;
      case 'terminal':
        this.terminal.push(message.output);
        break;
      case 'arrived':
        this.differs = message.differs;
        break;
      case 'crashed':
        this.crash = message.message;
        break;
      default:
        break;
    }
  }

  get frame(): Frame {
    const frame = this.frames.at(-1);
    if (frame === undefined) throw new Error('no frame yet');
    return frame;
  }

  control(control: Control): void {
    this.local.connection.control(control);
    this.settle();
  }

  /** Advances real time, one paint at a time. */
  pass(realMs: number, until?: () => boolean): void {
    const goal = this.realMs + realMs;
    while (this.realMs < goal && this.crash === undefined && until?.() !== true) {
      this.realMs += 16;
      this.session.advance();
    }
  }

  /** Replays and searches continue without time passing. */
  settle(): void {
    while (this.session.busy) {
      this.realMs += 1;
      this.session.advance();
    }
  }

  command(command: Command, startsStory = false): CommandReply {
    const answer = this.answerTo(this.post(command, startsStory));
    if (answer === undefined) throw new Error('the command was neither accepted nor refused');
    return answer;
  }
  /** Returns an ID that `answerTo` uses to find the result. */
  post(command: Command, startsStory = false): number {
    const id = this.replies.push(undefined) - 1;
    this.local.connection.command(command, startsStory, (reply) => (this.replies[id] = reply));
    this.settle();
    return id;
  }
  answerTo(id: number): CommandReply | undefined {
    return this.replies[id];
  }

  query(query: Query): unknown {
    return this.local.query(query);
  }

  /** The scene as a list of short strings in a fixed order, for comparison. */
  picture(): readonly string[] {
    return [...this.scene.values()]
      .map((record) => `${record.id} ${hashText(JSON.stringify(record)).toString(16)}`)
      .sort();
  }
}
