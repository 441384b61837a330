// A Service sends its traffic to a port on which its pods do not listen.
import { defineTexts } from '#actions/text.ts';
import { containersOf, isReady } from '../application.ts';
import { describe, kubectl, openPorts, type Rule } from '../problem.ts';

const texts = defineTexts('problem.wrong-target-port', {
  title: { en: 'The Service uses a closed port', ko: '서비스가 닫힌 포트로 보내요' },
  usual: {
    en: 'The Service `{{name}}` sends to port `{{port}}`. The pods of `{{workload}}` listen on `{{open}}`.',
    ko: '`{{name}}` 서비스는 `{{port}}` 포트로 보내요. `{{workload}}`의 파드는 `{{open}}` 포트에서 기다려요.',
  },
  named: {
    en: 'The Service `{{name}}` sends to the port named `{{port}}`. The ports of `{{workload}}` are named `{{names}}`.',
    ko: '`{{name}}` 서비스는 이름이 `{{port}}`인 포트로 보내요. `{{workload}}`에 있는 포트 이름: `{{names}}`.',
  },
  unnamed: {
    en: 'The Service `{{name}}` sends to the port named `{{port}}`. No port of `{{workload}}` has a name.',
    ko: '`{{name}}` 서비스는 이름이 `{{port}}`인 포트로 보내요. `{{workload}}`의 포트에는 이름이 없어요.',
  },
});

export const wrongTargetPort: Rule = {
  name: 'wrong-target-port',
  level: 'broken',
  lesson: 'expose',
  *find(app) {
    for (const service of app.catalog.list('Service')) {
      const { ports = [], clusterIP } = service.object.spec ?? {};
      for (const workload of app.selectedBy(service)) {
        const declared = containersOf(workload).flatMap(({ container }) => container.ports ?? []);
        const targets = ports.map(
          ({ port, targetPort = port }) =>
            declared.find(({ name }) => name === targetPort)?.containerPort ?? targetPort,
        );
        const unnamed = targets.findIndex((target) => typeof target === 'string');
        if (unnamed >= 0) {
          const names = declared.flatMap(({ name }) => name ?? []).join(', ');
          const params = {
            name: service.name,
            port: targets[unnamed] ?? '',
            workload: workload.name,
          };
          yield {
            about: service,
            field: ['spec', 'ports', unnamed, 'targetPort'],
            title: texts.title(),
            sentence: names === '' ? texts.unnamed(params) : texts.named({ ...params, names }),
          };
          continue;
        }
        const pod = workload.pods.findLast(isReady);
        const open = pod === undefined || clusterIP === 'None' ? [] : (openPorts(app, pod) ?? []);
        // Our servers open only their main ports. So a declared port counts as open if the Service
        // reaches the pod at all.
        const isReached = targets.some((target) => open.includes(Number(target)));
        const isClosed = (target: string | number, at: number) =>
          ports[at]?.protocol === 'TCP' &&
          !open.includes(Number(target)) &&
          !(isReached && declared.some(({ containerPort }) => containerPort === target));
        const at = open.length === 0 ? -1 : targets.findIndex(isClosed);
        if (at < 0) continue;
        yield {
          about: service,
          level: isReached ? 'warning' : 'broken',
          field: ['spec', 'ports', at, 'targetPort'],
          title: texts.title(),
          sentence: texts.usual({
            name: service.name,
            port: targets[at] ?? '',
            workload: workload.name,
            open: open.join(', '),
          }),
          commands: [
            describe(service),
            kubectl(`get endpointslices -l kubernetes.io/service-name=${service.name}`, service),
          ],
        };
      }
    }
  },
};
