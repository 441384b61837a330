// Reports, one in each row.
import type { ReportTable } from './report-table.ts';
import css from './class.module.css';

export function Table({ titles, rows }: ReportTable) {
  return (
    <div className={css.table} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {titles.map((title, at) => (
              <th key={at}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, ...cells], row) => (
            <tr key={row}>
              <th scope="row" translate="no">
                {name?.text}
              </th>
              {cells.map(({ text, isDone }, at) => (
                <td key={at} data-done={isDone}>
                  {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
