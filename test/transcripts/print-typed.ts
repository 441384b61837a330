// `print-typed.ts FILE...` types these transcripts and prints the results as JSON, for
// e2e/transcripts.spec.ts.
import { typeTranscript } from './type-transcript.ts';

console.log(JSON.stringify(process.argv.slice(2).map((path) => typeTranscript(path))));
