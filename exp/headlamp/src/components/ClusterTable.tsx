import { Table, type TableColumn } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, Link } from '@mui/material';
import type { ReactNode } from 'react';
import { type ClusterRow, urgencyOf } from '../status/fleet';
import { needsAttention } from '../status/health';
import { ClusterActions } from './actions';
import { BookingSummary } from './BookingSummary';
import { describeNextChange, describeNodes, FindingLabel, Note, StateLabel } from './labels';
import { usePage } from './page';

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
  sortValue?: (row: ClusterRow) => string | number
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
    <Box>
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

function renderStatus({ finding, state, gates, aether }: ClusterRow): ReactNode {
  if (needsAttention(finding)) {
    return <FindingLabel finding={finding} lines={5} />;
  }
  const isManaged = state !== 'No schedule' || gates.length + aether.length > 0;
  return isManaged ? <FindingLabel finding={{ health: finding.health, reason: '' }} /> : '–';
}

function renderNodes(row: ClusterRow): ReactNode {
  const gated = row.gatedNodes === undefined ? 'Gated: unknown' : `${row.gatedNodes} gated`;
  return (
    <Box>
      {describeNodes(row)}
      {row.gatedNodes !== 0 && <Note>{gated}</Note>}
    </Box>
  );
}

function renderNextChange(row: ClusterRow): string {
  return describeNextChange(
    row,
    row.pools.some(pool => pool.hasVariable && !pool.nextChange)
  );
}

const columns: TableColumn<ClusterRow>[] = [
  column(
    'Cluster',
    'minmax(8rem, 2fr)',
    row => <Name row={row} />,
    row => row.key
  ),
  column(
    'State',
    'max-content',
    row => <StateLabel state={row.state} />,
    row => row.state
  ),
  {
    ...column('Status', 'minmax(12rem, 3fr)', renderStatus, row => row.finding.reason),
    sortingFn: (a, b) => urgencyOf(b.original) - urgencyOf(a.original),
  },
  column('Ready Nodes', 'min-content', renderNodes, row => row.nodes?.ready ?? -1),
  column('Next change', 'min-content', renderNextChange, row => row.nextChange ?? ''),
  column(
    'Bookings',
    'minmax(10rem, 3.6fr)',
    row => <BookingSummary row={row} />,
    row => row.bookings.map(view => view.booking.spec.by).join(' ')
  ),
  column('Actions', 'max-content', row => <ClusterActions row={row} />),
];

export function ClusterTable({ rows }: { rows: ClusterRow[] }) {
  return (
    <Table
      columns={columns}
      data={rows}
      getRowId={row => row.key}
      globalFilterFn="contains"
      enableColumnFilters={false}
      initialState={{ showGlobalFilter: true }}
      emptyMessage="There are no Clusters in the selected namespaces."
    />
  );
}
