import {
  Loader,
  SectionBox,
  SectionFilterHeader,
} from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Alert, Box, Stack } from '@mui/material';
import { useMemo, useState } from 'react';
import { Permissions } from '../api/permissions';
import { useLists } from '../api/useLists';
import { fleetKinds, type FleetLists, viewFleet } from '../status/fleet';
import { needsAttention } from '../status/verdict';
import { ClusterDetails } from './ClusterDetails';
import { ClusterTable } from './ClusterTable';
import { OpenForm } from './forms';
import { Note } from './labels';
import { ListAlerts } from './ListAlerts';
import { NamespaceForm } from './NamespaceForm';
import { type Form, PageContext } from './page';
import { localizeTimes, timeZone, useNow, useRenewed } from './time';

export const pageTitle = 'Scheduled Clusters';

const permissionsLifetimeMs = 60_000;
const newPermissions = () => new Permissions();

interface Props {
  /** Empty for all namespaces. */
  namespaces: string[];
  onSelectNamespace(namespace: string): void;
}

export function ClustersPage({ namespaces, onSelectNamespace }: Props) {
  const lists = useLists(fleetKinds, namespaces);
  const forbidden = lists?.failures.filter(failure => failure.isForbidden) ?? [];
  const needsNamespace = forbidden.some(({ kind, namespace }) => kind === 'Cluster' || !namespace);
  const isFirstVisit = forbidden.some(({ kind, namespace }) => kind === 'Cluster' && !namespace);
  return (
    <SectionBox title={<SectionFilterHeader title={pageTitle} />}>
      {!lists && <Loader title="Loading Clusters" />}
      {needsNamespace && (
        <Box mb={1}>
          <NamespaceForm onSelect={onSelectNamespace} />
        </Box>
      )}
      {lists && !isFirstVisit && <Clusters lists={lists} />}
    </SectionBox>
  );
}

function Clusters({ lists }: { lists: FleetLists }) {
  const now = useNow();
  const permissions = useRenewed(newPermissions, permissionsLifetimeMs);
  const [detailsKey, openDetails] = useState('');
  const [form, openForm] = useState<Form>();
  const { rows, unassigned, limitations } = useMemo(() => viewFleet(lists, now), [lists, now]);
  const page = useMemo(
    () => ({ rows: new Map(rows.map(row => [row.key, row])), permissions, openDetails, openForm }),
    [rows, permissions]
  );
  const detailed = page.rows.get(detailsKey);
  const troubled = rows.filter(row => needsAttention(row.verdict));
  const nothingIsKnown = rows.length === 0 && lists.failures.length > 0;

  return (
    <PageContext.Provider value={page}>
      <Stack spacing={1}>
        <ListAlerts failures={lists.failures} polled={lists.polled} />
        {limitations.map(message => (
          <Alert key={message} severity="info">
            {message}
          </Alert>
        ))}
        {unassigned.map(({ severity, message = '' }) => (
          <Alert
            key={message}
            severity={severity === 'Problem' ? 'error' : 'warning'}
            sx={{ whiteSpace: 'pre-line' }}
          >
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
