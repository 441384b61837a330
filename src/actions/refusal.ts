// The reasons why a command can be rejected.

/** Why a command can't run now. The page shows the text `refusal.<key>`. */
export interface Refusal {
  readonly key:
    | 'no-run'
    /** `part` names the field that cannot be recorded. */
    | 'not-recordable'
    | 'no-machine'
    | 'no-spare'
    | 'name-taken'
    | 'not-removable'
    | 'no-power'
    | 'on-already'
    | 'off-already'
    | 'no-process'
    | 'frozen-already'
    | 'not-frozen'
    | 'unnamed-fault'
    | 'no-fault'
    | 'delay-range'
    | 'arrived'
    | 'not-edited'
    | 'shell-only'
    | 'no-file';
  readonly params: Readonly<Record<string, string | number>>;
}
