import { TextField, type TextFieldProps, Typography } from '@mui/material';
import { useState } from 'react';
import { cancelBooking, createBooking, extendBooking, toTimestamp } from '../api/bookings';
import type { Booking } from '../api/types';
import type { ClusterRow } from '../status/fleet';
import { choicesOf } from '../status/targets';
import { describeBooking } from './BookingSummary';
import { type Form, usePage } from './page';
import { RequestDialog } from './RequestDialog';
import { formatTime, hourMs, timeZone, toInputValue, useNow } from './time';

const maxReasonLength = 256;

/** Shows a form while its Cluster or Booking exists. */
export function OpenForm({ form, onClose }: { form: Form; onClose(): void }) {
  const row = usePage().rows.get(form.rowKey);
  if (!('uid' in form)) {
    return row && <CreateForm row={row} startsNow={form.type === 'wake'} onClose={onClose} />;
  }
  const booking = row?.bookings.find(view => view.booking.metadata.uid === form.uid)?.booking;
  const ChangeForm = form.type === 'extend' ? ExtendForm : CancelForm;
  return booking && <ChangeForm booking={booking} onClose={onClose} />;
}

function CreateForm({
  row,
  startsNow,
  onClose,
}: {
  row: ClusterRow;
  startsNow: boolean;
  onClose(): void;
}) {
  const now = useNow();
  const [choices] = useState(() => choicesOf(row));
  const firstAsleep = choices.findIndex(choice => choice.isAsleep);
  const [chosen, setChosen] = useState(startsNow ? Math.max(firstAsleep, 0) : 0);
  const [hours, setHours] = useState(2);
  const [fromText, setFromText] = useState(toInputValue(now));
  const [untilText, setUntilText] = useState(toInputValue(now + hours * hourMs));
  const [reason, setReason] = useState('');

  const from = startsNow ? now : Date.parse(fromText);
  const until = startsNow ? now + hours * hourMs : Date.parse(untilText);
  const fromError = Number.isNaN(from) ? 'Enter a date and a time.' : '';
  const untilError =
    until > Math.max(from || now, now) ? '' : 'Enter a time in the future, and after From.';
  const verb = startsNow ? 'Wake' : 'Book';
  const request = () =>
    createBooking(row.namespace, {
      clusterName: row.name,
      ...choices[chosen]?.target,
      from: from > now ? toTimestamp(from) : undefined,
      until: toTimestamp(until),
      reason: reason || undefined,
    });

  return (
    <RequestDialog
      title={`${verb} ${row.name}`}
      submitLabel={verb}
      invalid={Boolean(fromError || untilError)}
      request={request}
      onClose={onClose}
    >
      <Field
        select
        label="Nodes"
        value={chosen}
        onChange={event => setChosen(Number(event.target.value))}
      >
        {choices.map(({ label }, index) => (
          <option key={label} value={index}>
            {label}
          </option>
        ))}
      </Field>
      {startsNow ? (
        <HoursField label="Keep awake for" hours={hours} until={until} onChange={setHours} />
      ) : (
        <>
          <TimeField label="From" value={fromText} error={fromError} onChange={setFromText} />
          <TimeField label="Until" value={untilText} error={untilError} onChange={setUntilText} />
        </>
      )}
      <Field
        label="Reason (optional)"
        value={reason}
        inputProps={{ maxLength: maxReasonLength }}
        onChange={event => setReason(event.target.value)}
      />
    </RequestDialog>
  );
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
      <HoursField label="Extend by" hours={hours} until={until} onChange={setHours} />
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

function Field(props: Omit<TextFieldProps, 'variant'>) {
  return (
    <TextField
      variant="outlined"
      size="small"
      SelectProps={{ native: true }}
      InputLabelProps={{ shrink: true }}
      {...props}
    />
  );
}

function HoursField(props: {
  label: string;
  hours: number;
  until: number;
  onChange(hours: number): void;
}) {
  return (
    <Field
      select
      label={props.label}
      value={props.hours}
      helperText={`Until ${formatTime(props.until)} (${timeZone})`}
      onChange={event => props.onChange(Number(event.target.value))}
    >
      {[1, 2, 4, 8, 12, 24].map(hours => (
        <option key={hours} value={hours}>
          {hours === 1 ? '1 hour' : `${hours} hours`}
        </option>
      ))}
    </Field>
  );
}

function TimeField(props: {
  label: string;
  value: string;
  error: string;
  onChange(value: string): void;
}) {
  return (
    <Field
      type="datetime-local"
      label={props.label}
      value={props.value}
      error={props.error !== ''}
      helperText={props.error || timeZone}
      sx={{ colorScheme: theme => theme.palette.mode }}
      onChange={event => props.onChange(event.target.value)}
    />
  );
}
