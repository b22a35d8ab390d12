import { StatusLabel } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, LinearProgress, Typography } from '@mui/material';
import type { ReactNode } from 'react';
import type { Verdict } from '../api/types';
import type { Total } from '../status/capacity';
import { localizeTimes } from './time';
import { describeNodes } from './wording';

const colors = {
  OK: 'success',
  Progressing: '',
  Warning: 'warning',
  Unknown: 'warning',
  Problem: 'error',
} as const;

interface NoteProps {
  children: string;
  /** Longer text is cut off, and its tooltip has the rest. */
  lines?: number;
  /** Precedes the text, in its first line. */
  lead?: ReactNode;
  color?: string;
}

/** Secondary text. */
export function Note({ children, lines, lead, color = 'text.secondary' }: NoteProps) {
  return (
    <Typography
      variant="body2"
      color={color}
      title={lines ? children : undefined}
      sx={{
        whiteSpace: 'pre-line',
        overflowWrap: 'anywhere',
        overflow: 'hidden',
        display: '-webkit-box',
        WebkitBoxOrient: 'vertical',
        WebkitLineClamp: lines,
      }}
    >
      {lead}
      {children}
    </Typography>
  );
}

export function SeverityLabel({ verdict }: { verdict: Verdict }) {
  return (
    <StatusLabel
      status={colors[verdict.severity]}
      sx={{ display: 'inline-block', py: 0, mr: 0.75 }}
    >
      {verdict.severity}
    </StatusLabel>
  );
}

export function VerdictMessage({ verdict, lines }: { verdict: Verdict; lines?: number }) {
  return (
    <Note lines={lines} lead={<SeverityLabel verdict={verdict} />}>
      {localizeTimes(verdict.message ?? '')}
    </Note>
  );
}

/** The state, followed by the number of Ready Nodes unless there is nothing to count. */
export function StateLabel({ total, gated = '' }: { total: Total; gated?: string }) {
  const { state } = total;
  const isChanging = state === 'Starting' || state === 'Stopping';
  const paused = total.paused ? `${total.paused} paused` : '';
  const counts = [state === 'Asleep' ? '' : describeNodes(total), paused, gated].filter(Boolean);
  return (
    <Box>
      <Box component="span" fontWeight="bold">
        {state}
      </Box>
      {counts.map(text => `, ${text}`)}
      {isChanging && <LinearProgress aria-label={state} sx={{ maxWidth: '10rem', mb: 0.5 }} />}
    </Box>
  );
}
