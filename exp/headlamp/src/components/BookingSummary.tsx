import { Box, Link } from '@mui/material';
import type { ClusterRow } from '../status/fleet';
import { needsAttention } from '../status/verdict';
import { BookingActions } from './actions';
import { Note, VerdictMessage } from './labels';
import { usePage } from './page';
import { localizeTimes } from './time';
import { describeBooking, shorten } from './wording';

const maxShown = 2;

/** The first Bookings of a Cluster, with the manager's message about each. */
export function BookingSummary({ row }: { row: ClusterRow }) {
  const { openDetails } = usePage();
  if (row.unreadable.includes('Booking')) {
    return <Note>Bookings are unknown</Note>;
  }
  return (
    <Box>
      {row.bookings.slice(0, maxShown).map(({ booking, verdict }) => (
        <Box key={booking.metadata.uid}>
          <Box display="flex" flexWrap="wrap" columnGap={1}>
            <Note lines={2} color="text.primary">
              {describeBooking(booking)}
            </Note>
            <BookingActions rowKey={row.key} booking={booking} />
          </Box>
          {needsAttention(verdict) ? (
            <VerdictMessage verdict={{ ...verdict, message: shorten(verdict.message) }} lines={2} />
          ) : (
            <Note lines={3}>{localizeTimes(shorten(verdict.message))}</Note>
          )}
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
