import { Dialog, SimpleTable } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, DialogContent, Stack, Typography } from '@mui/material';
import type { ReactNode } from 'react';
import type { Kind } from '../api/types';
import { useLists } from '../api/useLists';
import type { Capacity } from '../status/capacity';
import { capacityKinds, type ClusterRow, pluralsOf } from '../status/fleet';
import type { AetherView, GateView } from '../status/gates';
import { needsAttention } from '../status/health';
import { taintsOfMachine, taintsOfPool } from '../status/taints';
import { BookingActions } from './actions';
import { describeBooking } from './BookingSummary';
import { describeNextChange, describeNodes, FindingLabel, Note, StateLabel } from './labels';
import { ListAlerts } from './ListAlerts';

const machineKind = ['Machine'] as const;

type Columns<T> = Record<string, (item: T) => ReactNode>;

const capacityColumns: Columns<Capacity & { hasVariable?: boolean }> = {
  Name: view => <TextWithNote text={view.name} note={view.kind} />,
  State: view => <StateLabel state={view.state} />,
  'Ready Nodes': describeNodes,
  'Next change': view => describeNextChange(view, Boolean(view.hasVariable) && !view.nextChange),
  Status: view => (view.state === 'No schedule' ? '–' : <FindingLabel finding={view.finding} />),
};

const gateColumns: Columns<GateView> = {
  Name: view => <TextWithNote text={view.name} note={view.gate.spec.taint.key} />,
  'Gated Nodes': view =>
    `${view.gatedNodes ?? 'Unknown'}${view.gate.spec.dryRun ? ' (dry run)' : ''}`,
  Status: ({ finding, problems }) => (
    <Box>
      <FindingLabel finding={finding} />
      {problems
        .filter(problem => problem !== finding.message)
        .map(problem => (
          <Note key={problem}>{problem}</Note>
        ))}
    </Box>
  ),
};

const aetherColumns: Columns<AetherView> = {
  AetherAddon: view => view.installation.spec.addonName,
  'Ready agents': ({ installation }) => {
    const { ready = 0, desired } = installation.status?.agents ?? {};
    return desired === undefined ? 'Unknown' : `${ready} of ${desired}`;
  },
  Status: view => <FindingLabel finding={view.finding} />,
};

export function ClusterDetails({ row, onClose }: { row: ClusterRow; onClose(): void }) {
  return (
    <Dialog open withFullScreen title={`Cluster ${row.key}`} onClose={onClose}>
      <DialogContent>
        <Stack spacing={2}>
          {needsAttention(row.finding) && <FindingLabel finding={row.finding} />}

          <Section
            title="Pools and ScheduledMachines"
            row={row}
            kinds={capacityKinds}
            items={[...row.pools, ...row.machines]}
            columns={capacityColumns}
          />
          <Bookings row={row} />
          <Taints row={row} />
          <Section
            title="NodeGates"
            row={row}
            kinds={['NodeGate']}
            items={row.gates}
            columns={gateColumns}
          />
          <Section
            title="Aether"
            row={row}
            kinds={['AetherInstallation']}
            items={row.aether}
            columns={aetherColumns}
          />
        </Stack>
      </DialogContent>
    </Dialog>
  );
}

function Bookings({ row }: { row: ClusterRow }) {
  return (
    <Section
      title="Bookings"
      row={row}
      kinds={['Booking']}
      items={row.bookings}
      columns={{
        Name: ({ booking }) => (
          <TextWithNote text={booking.metadata.name} note={booking.spec.reason} />
        ),
        'Booked by': ({ booking }) => describeBooking(booking),
        Status: ({ finding }) => <FindingLabel finding={finding} />,
        Actions: ({ booking }) => (
          <BookingActions key={booking.metadata.uid} rowKey={row.key} booking={booking} />
        ),
      }}
    />
  );
}

/** Watches only the Machines of this Cluster, because a fleet can have many thousands. */
function Taints({ row }: { row: ClusterRow }) {
  const lists = useLists(machineKind, [row.namespace], `cluster.x-k8s.io/cluster-name=${row.name}`);
  const machines = lists?.failures.length === 0 ? lists.items.Machine : undefined;
  const all = [
    ...row.pools.map(view => ({ view, ...taintsOfPool(view, row.cluster, machines) })),
    ...row.machines.map(view => ({ view, ...taintsOfMachine(view.machine) })),
  ];
  return (
    <>
      <Section
        title="Taints"
        row={row}
        kinds={capacityKinds}
        items={all.filter(({ declared, applied }) => declared.length + applied.length > 0)}
        columns={{
          Name: ({ view }) => <TextWithNote text={view.name} note={view.kind} />,
          Declared: ({ declared }) => <Lines lines={declared} />,
          Applied: ({ applied }) => <Lines lines={applied} />,
          Conflicts: ({ conflicts }) => <Lines lines={conflicts} />,
        }}
      />
      {lists && <ListAlerts failures={lists.failures} polled={lists.polled} />}
    </>
  );
}

interface SectionProps<T> {
  title: string;
  row: ClusterRow;
  /** The kinds from which the items come. */
  kinds: readonly Kind[];
  items: T[];
  columns: Columns<T>;
}

function Section<T extends object>({ title, row, kinds, items, columns }: SectionProps<T>) {
  const unreadable = kinds.filter(kind => row.unreadable.includes(kind));
  const definitions = Object.entries(columns).map(([label, getter]) => ({
    label,
    getter,
    gridTemplate: label === 'Status' || label === 'Conflicts' ? 2 : 1,
  }));
  let content = <SimpleTable columns={definitions} data={items} />;
  if (unreadable.length > 0) {
    content = <Note>{`Unknown, because ${pluralsOf(unreadable)} cannot be read.`}</Note>;
  } else if (items.length === 0) {
    content = <Note>None</Note>;
  }
  return (
    <Box component="section" aria-label={title}>
      <Typography component="h2" fontWeight="bold" gutterBottom>
        {title}
      </Typography>
      {content}
    </Box>
  );
}

function TextWithNote({ text, note }: { text: string; note?: string }) {
  return (
    <Box>
      {text}
      {note && <Note>{note}</Note>}
    </Box>
  );
}

function Lines({ lines }: { lines: string[] }) {
  return <Box whiteSpace="pre-line">{lines.join('\n') || 'None'}</Box>;
}
