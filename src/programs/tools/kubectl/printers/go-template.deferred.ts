// Go's templates, for `-o go-template`.
import { ExecError } from '#lang/template/template.ts';
import { compileGoTemplate } from './go-template.ts';

export default () => ({ compileGoTemplate, ExecError });
