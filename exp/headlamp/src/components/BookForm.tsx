import { Alert, Box, Typography } from '@mui/material';
import { uniq } from 'lodash';
import { useState } from 'react';
import { createBooking, toTimestamp } from '../api/bookings';
import type { ClusterRow } from '../status/fleet';
import { choicesOf, type Effect } from '../status/targets';
import { needsAttention, withSubject } from '../status/verdict';
import { Field, hourOptions, TimeField } from './fields';
import { RequestDialog } from './RequestDialog';
import { formatTime, hourMs, localizeTimes, timeZone, toInputValue, useNow } from './time';
import { describeEffect, describeStops } from './wording';

const maxReasonLength = 256;
/** The value of the option with which the user enters the end instead of a number of hours. */
const customEnd = 0;
/** The field has no seconds, so the current minute counts as now. */
const startToleranceMs = 60_000;

function checkStart(from: number, now: number): string {
  if (Number.isNaN(from)) {
    return 'Enter a date and a time.';
  }
  return now - from > startToleranceMs ? 'Enter a time in the future, or start now.' : '';
}

/** Creates a Booking, by default of the Cluster's pools, from now and for two hours. */
export function BookForm({ row, onClose }: { row: ClusterRow; onClose(): void }) {
  const now = useNow();
  const choices = choicesOf(row);
  const [label, setLabel] = useState(choices[0]?.label ?? '');
  const [startsNow, setStartsNow] = useState(true);
  const [hours, setHours] = useState(2);
  const [fromText, setFromText] = useState(toInputValue(now + hourMs));
  const [untilText, setUntilText] = useState(toInputValue(now + hours * hourMs));
  const [reason, setReason] = useState('');

  const choice = choices.find(each => each.label === label);
  const from = startsNow ? now : Math.max(Date.parse(fromText), now);
  const until = hours === customEnd ? Date.parse(untilText) : from + hours * hourMs;
  const fromError = startsNow ? '' : checkStart(Date.parse(fromText), now);
  const untilError =
    until > (from || now) ? '' : 'Enter a time in the future, and after the start.';
  const showsEnd = hours !== customEnd && !fromError;
  const request = () =>
    createBooking(row.namespace, {
      clusterName: row.name,
      ...choice?.target,
      from: from > now ? toTimestamp(from) : undefined,
      until: toTimestamp(until),
      reason: reason || undefined,
    });

  return (
    <RequestDialog
      title={`Wake or book ${row.name}`}
      submitLabel={startsNow ? 'Wake now' : 'Book'}
      invalid={Boolean(fromError || untilError || !choice)}
      request={request}
      onClose={onClose}
    >
      {(choices.length > 1 || !choice) && (
        <Field
          select
          label="Nodes"
          value={label}
          error={!choice}
          helperText={choice ? '' : `${label} can no longer be booked.`}
          onChange={event => setLabel(event.target.value)}
        >
          {uniq([...choices.map(each => each.label), label]).map(each => (
            <option key={each}>{each}</option>
          ))}
        </Field>
      )}
      <Preview row={row} effects={choice?.effects ?? []} from={from || now} startsNow={startsNow} />
      <Field
        select
        label="Start"
        value={startsNow ? 'now' : 'later'}
        onChange={event => setStartsNow(event.target.value === 'now')}
      >
        <option value="now">Now</option>
        <option value="later">Later</option>
      </Field>
      {!startsNow && (
        <TimeField label="From" value={fromText} error={fromError} onChange={setFromText} />
      )}
      <Field
        select
        label="Keep awake for"
        value={hours}
        helperText={showsEnd && `Until ${formatTime(until)} (${timeZone})`}
        onChange={event => setHours(Number(event.target.value))}
      >
        {hourOptions}
        <option value={customEnd}>Another period</option>
      </Field>
      {hours === customEnd && (
        <TimeField label="Until" value={untilText} error={untilError} onChange={setUntilText} />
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

/** Names the Machines that the Booking adds, and warns of stops and known problems. */
function Preview(props: { row: ClusterRow; effects: Effect[]; from: number; startsNow: boolean }) {
  const { row, effects, from, startsNow } = props;
  const unhindered = effects.filter(effect => describeStops(effect, from).length === 0);
  const affected = [...effects.map(effect => effect.capacity), ...row.gates, ...row.aether];
  const problems = [...(row.outage ? [row.outage] : []), ...affected.map(withSubject)]
    .filter(needsAttention)
    .map(verdict => localizeTimes(verdict.message ?? ''));
  const warnings = uniq([...effects.flatMap(effect => describeStops(effect, from)), ...problems]);
  return (
    <>
      {unhindered.length > 0 && (
        <Box>
          {unhindered
            .map(effect => describeEffect(effect, from, startsNow))
            .map(text => (
              <Typography key={text}>{text}</Typography>
            ))}
        </Box>
      )}
      {warnings.map(warning => (
        <Alert key={warning} severity="warning" sx={{ whiteSpace: 'pre-line' }}>
          {warning}
        </Alert>
      ))}
    </>
  );
}
