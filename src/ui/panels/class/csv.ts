// The teacher's table as CSV.
import Papa from 'papaparse';
import type { ReportTable } from './report-table.ts';

/** A spreadsheet doesn't run a name as a formula, and the byte order mark tells it the encoding. */
export function csvOf({ titles, rows }: ReportTable): string {
  const data = [titles, ...rows.map((row) => row.map(({ text }) => text))];
  return Papa.BYTE_ORDER_MARK + Papa.unparse(data, { escapeFormulae: /^[=+\-@\t\r]/ });
}
