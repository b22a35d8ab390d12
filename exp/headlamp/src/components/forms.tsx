import { Typography } from '@mui/material';
import { useState } from 'react';
import { cancelBooking, extendBooking, toTimestamp } from '../api/bookings';
import type { Booking } from '../api/types';
import { BookForm } from './BookForm';
import { Field, hourOptions } from './fields';
import { type Form, usePage } from './page';
import { RequestDialog } from './RequestDialog';
import { formatTime, hourMs, timeZone } from './time';
import { describeBooking } from './wording';

/** Shows a form while its Cluster or Booking exists. */
export function OpenForm({ form, onClose }: { form: Form; onClose(): void }) {
  const row = usePage().rows.get(form.rowKey);
  if (form.type === 'book') {
    return row && <BookForm row={row} onClose={onClose} />;
  }
  const booking = row?.bookings.find(view => view.booking.metadata.uid === form.uid)?.booking;
  const ChangeForm = form.type === 'extend' ? ExtendForm : CancelForm;
  return booking && <ChangeForm booking={booking} onClose={onClose} />;
}

interface ChangeProps {
  booking: Booking;
  onClose(): void;
}

function ExtendForm({ booking, onClose }: ChangeProps) {
  const [hours, setHours] = useState(1);
  const until = Date.parse(booking.spec.until) + hours * hourMs;
  return (
    <RequestDialog
      title={`Extend the Booking of ${booking.spec.clusterName}`}
      submitLabel="Extend"
      request={() => extendBooking(booking, toTimestamp(until))}
      onClose={onClose}
    >
      <Typography>{describeBooking(booking)}</Typography>
      <Field
        select
        label="Extend by"
        value={hours}
        helperText={`Until ${formatTime(until)} (${timeZone})`}
        onChange={event => setHours(Number(event.target.value))}
      >
        {hourOptions}
      </Field>
    </RequestDialog>
  );
}

function CancelForm({ booking, onClose }: ChangeProps) {
  return (
    <RequestDialog
      title={`Cancel the Booking of ${booking.spec.clusterName}?`}
      submitLabel="Cancel Booking"
      request={() => cancelBooking(booking)}
      onClose={onClose}
    >
      <Typography>{describeBooking(booking)}</Typography>
      <Typography>
        The booked Nodes will shut down, unless a schedule or another Booking needs them. Data on
        their local disks will be lost.
      </Typography>
    </RequestDialog>
  );
}
