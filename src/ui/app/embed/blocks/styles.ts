// The styles inside the shadow roots of the blocks and the panel. The colors match design/tokens.css.

const rules = `
:host { all: initial !important; display: block !important; min-width: 0 !important; }
:host(terrarium-panel) { display: contents !important; }
* { box-sizing: border-box; }
[hidden] { display: none !important; }
[data-theme] {
  --text: #17211c; --soft: #51605a; --accent: #4a3fd0; --on-accent: #fff; --bad: #b3361b;
  --raised: #fff; --desk: #f5f6f2; --line: #c3cbc0;
  color: var(--text); color-scheme: light; font: 14px/1.5 system-ui, sans-serif;
}
[data-theme=dark] {
  --text: #eaf2ed; --soft: #a9b8b0; --accent: #a89dff; --on-accent: #15122e; --bad: #ff9277;
  --raised: #171f1c; --desk: #0e1412; --line: #45524c; color-scheme: dark;
}
button, select, input, textarea {
  max-width: 100%; padding: 4px 12px; border: 1px solid var(--line); border-radius: 8px;
  background: var(--raised); color: inherit;
}
button { font: 600 13px/18px system-ui, sans-serif; cursor: pointer; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
.primary { border-color: var(--accent); background: var(--accent); color: var(--on-accent); }
[aria-disabled=true] { color: var(--soft); border-color: var(--line); background: var(--desk); cursor: default; }
.link { padding: 4px 0; border: 0; background: none; color: var(--accent); font-size: 14px; }
pre, select, input, textarea { font: 13px/1.55 ui-monospace, Menlo, Consolas, monospace; }
pre, p { margin: 0; }
pre { max-height: 360px; overflow: auto; }
textarea { width: 100%; white-space: pre; resize: vertical; }
select, input { padding: 4px 6px; border-color: var(--accent); color: var(--accent); }
pre :focus-visible { outline-offset: -2px; }

.block { position: relative; }
.actions { position: absolute; z-index: 3; right: 8px; max-width: 90%; display: flex; gap: 6px; }
.actions button { padding-block: 3px; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.actions .plain { flex: none; }
.result { margin: 20px 0 16px; padding-left: 14px; border-left: 3px solid var(--accent); }
.result[data-failed] { border-color: var(--bad); }
.row, form { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 10px; }
form > p, form > pre { flex: 1 1 100%; white-space: pre-wrap; overflow-wrap: anywhere; }
[role=status], small { color: var(--soft); font-size: 13px; }
[role=status]:empty { position: absolute; }

.panel {
  position: fixed; z-index: 2147483000; right: 16px; bottom: 16px; overflow: hidden;
  display: flex; flex-direction: column;
  width: clamp(380px, var(--room, 0px), 640px); height: min(660px, 100dvh - 80px);
  border: 1px solid var(--line); border-radius: 16px; background: var(--desk);
  box-shadow: 0 8px 32px #0003;
}
header { display: flex; align-items: center; gap: 8px; padding: 8px 10px 8px 16px; white-space: nowrap; }
small { flex: 1; overflow: hidden; text-overflow: ellipsis; }
iframe { flex: 1; width: 100%; min-height: 0; border: 0; }
.panel[data-size=large] { height: min(860px, 100dvh - 32px); }
@media (max-width: 700px) {
  .panel:is([data-size=open], [data-size=large]) {
    right: 0; bottom: 0; width: 100%; height: min(600px, 85dvh); border-radius: 16px 16px 0 0;
  }
  .panel[data-size=large] { height: 92dvh; }
  select, input, textarea { font-size: 16px; }
}
.panel[data-size=collapsed] { width: auto; height: auto; }
[data-size=collapsed] :is(small, .reset) { display: none; }
[data-size=collapsed] iframe { position: absolute; width: 380px; height: 560px; opacity: 0; }
.panel[inert] { opacity: 0; }
@media print { .actions, .panel { display: none; } }
`;

export function createStyles(): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  return sheet;
}
