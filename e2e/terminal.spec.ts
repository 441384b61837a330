// The page as built answers what is typed into its terminal, merge patches first: an earlier build
// broke them while every unit test was green.
import { expect, test } from './page.ts';

test('scale, label, annotate and patch change a Deployment', async ({ terrarium }) => {
  await terrarium.open();
  await terrarium.up();
  const lines = [
    ['kubectl create deployment web --image=nginx:1.27', 'deployment.apps/web created'],
    ['kubectl scale deployment web --replicas=3', 'deployment.apps/web scaled'],
    ['kubectl label deployment web tier=front', 'deployment.apps/web labeled'],
    ['kubectl annotate deployment web note=hello', 'deployment.apps/web annotated'],
    [
      `kubectl patch deployment web --type=merge -p '{"spec":{"replicas":2}}'`,
      'deployment.apps/web patched',
    ],
    [
      'kubectl get deployment web -o jsonpath={.spec.replicas}/{.metadata.labels.tier}/{.metadata.annotations.note}',
      '2/front/hello',
    ],
  ] as const;
  for (const [line, said] of lines) {
    await terrarium.type(line);
    await expect(terrarium.page.getByRole('log').getByText(said)).toBeVisible();
  }
  // As a touch keyboard pastes: no clipboard event, only the text.
  await terrarium.page.keyboard.insertText('wc -l <<EOF\none\ntwo\nthree\nEOF\n');
  await expect(terrarium.output('stdout').last()).toHaveText('3');
});
