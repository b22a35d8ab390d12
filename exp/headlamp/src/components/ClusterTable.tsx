import { Table, type TableColumn } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, Link, Stack, useMediaQuery } from '@mui/material';
import type { ReactNode } from 'react';
import type { ClusterRow } from '../status/fleet';
import { nextChangeOf } from '../status/sizes';
import { isOK, urgencyOf } from '../status/verdict';
import { BookButton } from './actions';
import { BookingSummary } from './BookingSummary';
import { Note, SeverityLabel, StateLabel } from './labels';
import { usePage } from './page';
import { localizeTimes } from './time';
import { describeCause, describeFindings, describeNextChange, shorten } from './wording';

type Render = (row: ClusterRow) => ReactNode;

/** Headlamp redraws a cell only if its sort value changes, so each cell subscribes to its row. */
function LiveCell({ rowKey, render }: { rowKey: string; render: Render }) {
  const row = usePage().rows.get(rowKey);
  return row && render(row);
}

function column(
  header: string,
  gridTemplate: string,
  render: Render,
  sortValue?: (row: ClusterRow) => string
): TableColumn<ClusterRow> {
  return {
    id: header,
    header,
    gridTemplate,
    accessorFn: sortValue,
    Cell: ({ row }) => <LiveCell rowKey={row.original.key} render={render} />,
  };
}

function Name({ row }: { row: ClusterRow }) {
  const { openDetails } = usePage();
  return (
    <Box display="flex" flexWrap="wrap" columnGap={1}>
      <Link
        component="button"
        variant="body2"
        textAlign="left"
        onClick={() => openDetails(row.key)}
      >
        {row.name}
      </Link>
      <Note>{row.namespace}</Note>
    </Box>
  );
}

function describeGated({ gatedNodes }: ClusterRow): string {
  if (gatedNodes === undefined) {
    return 'gated Nodes unknown';
  }
  return gatedNodes > 0 ? `${gatedNodes} gated` : '';
}

function State({ row }: { row: ClusterRow }) {
  const { verdict, findings, gates, aether } = row;
  const isManaged = row.state !== 'No schedule' || gates.length + aether.length > 0;
  const showsMessage = !isOK(verdict);
  return (
    <Box>
      <Box display="flex" flexWrap="wrap" alignItems="baseline" columnGap={1}>
        <StateLabel total={row} gated={describeGated(row)} />
        {(isManaged || showsMessage) && <SeverityLabel verdict={verdict} />}
      </Box>
      {findings.length > 1 && <Note color="text.primary">{describeFindings(findings)}</Note>}
      {showsMessage && <Note lines={2}>{localizeTimes(shorten(verdict.message))}</Note>}
    </Box>
  );
}

function Schedule({ row }: { row: ClusterRow }) {
  const capacity = [...row.pools, ...row.machines];
  return (
    <Box>
      {describeNextChange(capacity)}
      <Note lines={2}>{describeCause(capacity)}</Note>
    </Box>
  );
}

function renderPlans(row: ClusterRow): ReactNode {
  return (
    <Box>
      <Schedule row={row} />
      <BookingSummary row={row} />
    </Box>
  );
}

function renderSummary(row: ClusterRow): ReactNode {
  return (
    <Stack spacing={0.5}>
      <Name row={row} />
      <State row={row} />
      {renderPlans(row)}
    </Stack>
  );
}

const holdersOf = (row: ClusterRow) => row.bookings.map(view => view.booking.spec.by).join(' ');

const button = {
  ...column('Action', 'max-content', row => <BookButton row={row} />),
  // Headlamp hides the other columns first.
  responsivePriority: 1,
};

const nextTimeOf = (row: ClusterRow) => nextChangeOf([...row.pools, ...row.machines])?.time ?? '';
const stateOf = ({ state, verdict, findings }: ClusterRow) =>
  [state, verdict.severity, verdict.reason, ...findings.map(each => each.reason)].join(' ');

const name = column(
  'Cluster',
  'minmax(0, 2.2fr)',
  row => <Name row={row} />,
  row => row.key
);
const state: TableColumn<ClusterRow> = {
  ...column('State', 'minmax(0, 4fr)', row => <State row={row} />, stateOf),
  sortingFn: ({ original: a }, { original: b }) =>
    urgencyOf(b) - urgencyOf(a) || a.state.localeCompare(b.state),
};

/** In a smaller window, cells are stacked, so that none is lost. */
const layouts: Record<'wide' | 'medium' | 'narrow', TableColumn<ClusterRow>[]> = {
  wide: [
    name,
    state,
    column('Schedule', 'minmax(0, 3.6fr)', row => <Schedule row={row} />, nextTimeOf),
    column('Bookings', 'minmax(0, 4fr)', row => <BookingSummary row={row} />, holdersOf),
    button,
  ],
  medium: [
    name,
    state,
    column(
      'Schedule and Bookings',
      'minmax(0, 4.2fr)',
      renderPlans,
      row => `${nextTimeOf(row)} ${holdersOf(row)}`
    ),
    button,
  ],
  narrow: [
    column(
      'Cluster',
      'minmax(0, 1fr)',
      renderSummary,
      row => `${row.key} ${stateOf(row)} ${holdersOf(row)}`
    ),
    button,
  ],
};

function useLayout(): keyof typeof layouts {
  const isWide = useMediaQuery('(min-width: 1280px)', { noSsr: true });
  const isMedium = useMediaQuery('(min-width: 960px)', { noSsr: true });
  if (isWide) {
    return 'wide';
  }
  return isMedium ? 'medium' : 'narrow';
}

export function ClusterTable({ rows }: { rows: ClusterRow[] }) {
  const layout = useLayout();
  return (
    <Table
      key={layout}
      columns={layouts[layout]}
      data={rows}
      getRowId={row => row.key}
      globalFilterFn="contains"
      enableColumnFilters={false}
      enableHiding={false}
      initialState={{ showGlobalFilter: true }}
      emptyMessage="There are no Clusters in the selected namespaces."
    />
  );
}
