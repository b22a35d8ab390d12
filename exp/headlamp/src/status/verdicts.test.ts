// A Go test writes these cases, after checking them against the printer column, the metrics and
// `kubectl 5spot status`.

import { groupBy } from 'lodash';
import { expect, it } from 'vitest';
import { fleet, object } from '../testing/objects';
import { viewFleet } from './fleet';
import shared from './verdicts.generated.json';

it.each(shared.cases)('viewFleet agrees with the other readers on $name', each => {
  const objects = groupBy<{ kind: string }>(each.objects, 'kind');
  const items = { ...fleet({}), ScheduledPool: [], Cluster: [object('dev', {}, {})], ...objects };
  const { rows, limitations } = viewFleet(
    { items, failures: [], polled: [] },
    Date.parse(shared.now)
  );
  expect(rows).toMatchObject([{ verdict: { severity: each.severity, reason: each.reason } }]);
  expect(limitations).toEqual([]);
});
