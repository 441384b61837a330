// The model assumes that a command has finished when its prompt returns, so this case is by itself.
import { expect, it } from 'vitest';
import { PageDriver } from './page-driver.ts';

it.each(['save', 'apply'] as const)('%s keeps what a background job has written', async (press) => {
  const driver = await PageDriver.open('bare');
  try {
    await driver.type('a.yaml', '# typed\n');
    await driver.runLine("(sleep 1; echo '# job' > a.yaml) &");
    while ((await driver.look()).disk['a.yaml'] !== '# job\n') await driver.goLive();

    await driver[press]();

    const { editor, disk } = await driver.look();
    expect(disk['a.yaml']).toBe('# job\n');
    expect(editor).toMatchObject({ 'a.yaml': '# job\n', 'unsaved/a-2.yaml': '# typed\n' });
  } finally {
    await driver.quit();
  }
});
