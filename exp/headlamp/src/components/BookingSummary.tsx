import { Box, Link } from '@mui/material';
import type { Booking } from '../api/types';
import type { ClusterRow } from '../status/fleet';
import { type Finding, needsAttention } from '../status/health';
import { BookingActions } from './actions';
import { FindingLabel, Note } from './labels';
import { usePage } from './page';
import { formatTime } from './time';

const maxShown = 2;

export function describeBooking({ spec }: Booking): string {
  const from = spec.from ? `from ${formatTime(spec.from)} ` : '';
  return `${spec.by ?? 'Unknown user'},\n${from}until ${formatTime(spec.until)}`;
}

/** Drops a routine message. That of an upcoming Booking can announce that it will have no effect. */
function shorten(finding: Finding): Finding {
  const matters = needsAttention(finding) || finding.reason === 'Upcoming';
  return matters ? finding : { ...finding, message: '' };
}

/** The first Bookings of a Cluster, with their progress. */
export function BookingSummary({ row }: { row: ClusterRow }) {
  const { openDetails } = usePage();
  if (row.unreadable.includes('Booking')) {
    return 'Unknown';
  }
  if (row.bookings.length === 0) {
    return '–';
  }
  return (
    <Box>
      {row.bookings.slice(0, maxShown).map(({ booking, finding }) => (
        <Box key={booking.metadata.uid} whiteSpace="pre-line">
          {describeBooking(booking)}
          {booking.spec.reason && <Note lines={1}>{booking.spec.reason}</Note>}
          <Box display="flex" flexWrap="wrap" alignItems="center" gap={0.5} my={0.5}>
            <FindingLabel finding={shorten(finding)} lines={3} />
            <BookingActions rowKey={row.key} booking={booking} />
          </Box>
        </Box>
      ))}
      {row.bookings.length > maxShown && (
        <Link component="button" onClick={() => openDetails(row.key)}>
          Show all {row.bookings.length} Bookings
        </Link>
      )}
    </Box>
  );
}
