import { Box } from '@mui/material';
import { changeOf } from '../api/permissions';
import type { Booking } from '../api/types';
import type { ClusterRow } from '../status/fleet';
import { choicesOf } from '../status/targets';
import { ActionButton } from './ActionButton';

/** The one button of a Cluster. It stands out while the Cluster sleeps. */
export function BookButton({ row }: { row: ClusterRow }) {
  return (
    <ActionButton
      label="Wake or book"
      variant={row.state === 'Asleep' ? 'contained' : 'outlined'}
      action={{ verb: 'create', namespace: row.namespace, clusterName: row.name }}
      obstacle={obstacleOf(row)}
      form={{ type: 'book', rowKey: row.key }}
    />
  );
}

function obstacleOf(row: ClusterRow): string {
  if (row.unreadable.includes('Booking')) {
    return 'Bookings cannot be read. See the message at the top of the page.';
  }
  return choicesOf(row).length > 0 ? '' : 'This Cluster has no schedule that can be booked.';
}

export function BookingActions({ rowKey, booking }: { rowKey: string; booking: Booking }) {
  const { uid } = booking.metadata;
  return (
    <Box display="flex" gap={1}>
      <ActionButton
        label="Extend"
        variant="text"
        action={changeOf('patch', booking)}
        form={{ type: 'extend', rowKey, uid }}
      />
      <ActionButton
        label="Cancel"
        variant="text"
        action={changeOf('delete', booking)}
        form={{ type: 'cancel', rowKey, uid }}
      />
    </Box>
  );
}
