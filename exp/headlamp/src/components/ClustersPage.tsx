import {
  Loader,
  SectionBox,
  SectionFilterHeader,
} from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Alert, Stack } from '@mui/material';
import { useMemo, useState } from 'react';
import { Permissions } from '../api/permissions';
import { useLists } from '../api/useLists';
import { fleetKinds, type FleetLists, viewFleet } from '../status/fleet';
import { needsAttention } from '../status/health';
import { ClusterDetails } from './ClusterDetails';
import { ClusterTable } from './ClusterTable';
import { OpenForm } from './forms';
import { Note } from './labels';
import { ListAlerts } from './ListAlerts';
import { type Form, PageContext } from './page';
import { localizeTimes, timeZone, useNow, useRenewed } from './time';

export const pageTitle = 'Scheduled Clusters';

const permissionsLifetimeMs = 60_000;
const newPermissions = () => new Permissions();

/** Shows the Clusters in the given namespaces, or in all of them if none is given. */
export function ClustersPage({ namespaces }: { namespaces: string[] }) {
  const lists = useLists(fleetKinds, namespaces);
  return (
    <SectionBox title={<SectionFilterHeader title={pageTitle} />}>
      {lists ? <Clusters lists={lists} /> : <Loader title="Loading Clusters" />}
    </SectionBox>
  );
}

function Clusters({ lists }: { lists: FleetLists }) {
  const now = useNow();
  const permissions = useRenewed(newPermissions, permissionsLifetimeMs);
  const [detailsKey, openDetails] = useState('');
  const [form, openForm] = useState<Form>();
  const { rows, unassigned } = useMemo(() => viewFleet(lists, now), [lists, now]);
  const page = useMemo(
    () => ({ rows: new Map(rows.map(row => [row.key, row])), permissions, openDetails, openForm }),
    [rows, permissions]
  );
  const detailed = page.rows.get(detailsKey);
  const troubled = rows.filter(row => needsAttention(row.finding));
  const nothingIsKnown = rows.length === 0 && lists.failures.length > 0;

  return (
    <PageContext.Provider value={page}>
      <Stack spacing={1}>
        <ListAlerts failures={lists.failures} polled={lists.polled} />
        {unassigned.map(({ message = '' }) => (
          <Alert key={message} severity="warning">
            {localizeTimes(message)}
          </Alert>
        ))}
        {rows.length > 0 && (
          <Note>{`Clusters that need attention: ${troubled.length} of ${rows.length}. Times are in ${timeZone}.`}</Note>
        )}
      </Stack>
      {!nothingIsKnown && <ClusterTable rows={rows} />}
      {detailed && <ClusterDetails row={detailed} onClose={() => openDetails('')} />}
      {form && <OpenForm form={form} onClose={() => openForm(undefined)} />}
    </PageContext.Provider>
  );
}
