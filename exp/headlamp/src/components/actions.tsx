import { Box } from '@mui/material';
import { changeOf } from '../api/permissions';
import type { Booking } from '../api/types';
import type { ClusterRow } from '../status/fleet';
import { choicesOf } from '../status/targets';
import { ActionButton } from './ActionButton';

export function ClusterActions({ row }: { row: ClusterRow }) {
  const choices = choicesOf(row);
  const action = { verb: 'create', namespace: row.namespace, clusterName: row.name } as const;
  const obstacle = obstacleOf(row, choices.length > 0);
  return (
    <Box display="flex" gap={0.5}>
      <ActionButton
        label="Book"
        action={action}
        obstacle={obstacle}
        form={{ type: 'book', rowKey: row.key }}
      />
      {choices.some(choice => choice.isAsleep) && (
        <ActionButton
          label="Wake"
          action={action}
          obstacle={obstacle}
          form={{ type: 'wake', rowKey: row.key }}
        />
      )}
    </Box>
  );
}

function obstacleOf(row: ClusterRow, hasChoices: boolean): string {
  if (row.unreadable.includes('Booking')) {
    return 'Bookings cannot be read. See the message at the top of the page.';
  }
  return hasChoices ? '' : 'No schedule of this Cluster is known, so there is nothing to book.';
}

export function BookingActions({ rowKey, booking }: { rowKey: string; booking: Booking }) {
  const { uid } = booking.metadata;
  return (
    <Box display="flex" gap={0.5}>
      <ActionButton
        label="Extend"
        action={changeOf('patch', booking)}
        form={{ type: 'extend', rowKey, uid }}
      />
      <ActionButton
        label="Cancel"
        action={changeOf('delete', booking)}
        form={{ type: 'cancel', rowKey, uid }}
      />
    </Box>
  );
}
