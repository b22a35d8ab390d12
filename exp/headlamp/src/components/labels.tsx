import { StatusLabel } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, LinearProgress, Typography } from '@mui/material';
import type { Total } from '../status/capacity';
import type { Finding } from '../status/health';
import { formatTime, localizeTimes } from './time';

const colors = {
  OK: 'success',
  Progressing: '',
  Warning: 'warning',
  Unknown: 'warning',
  Problem: 'error',
} as const;

/** Secondary text. With `lines`, longer text is cut off, and its tooltip has the rest. */
export function Note({ children, lines }: { children: string; lines?: number }) {
  return (
    <Typography
      variant="body2"
      color="text.secondary"
      title={lines ? children : undefined}
      sx={{
        overflowWrap: 'anywhere',
        overflow: 'hidden',
        display: '-webkit-box',
        WebkitBoxOrient: 'vertical',
        WebkitLineClamp: lines,
      }}
    >
      {children}
    </Typography>
  );
}

export function FindingLabel({ finding, lines }: { finding: Finding; lines?: number }) {
  return (
    <Box>
      <StatusLabel status={colors[finding.health]}>{finding.reason || finding.health}</StatusLabel>
      {finding.message && <Note lines={lines}>{localizeTimes(finding.message)}</Note>}
    </Box>
  );
}

export function StateLabel({ state }: Pick<Total, 'state'>) {
  const isChanging = state === 'Starting' || state === 'Stopping';
  const isOff = state === 'Asleep' || state === 'No schedule';
  return (
    <Box color={isOff ? 'text.secondary' : undefined} fontWeight={isOff ? undefined : 'bold'}>
      {state}
      {isChanging && <LinearProgress aria-label={state} />}
    </Box>
  );
}

export function describeNodes({ state, nodes }: Total): string {
  if (nodes) {
    return `${nodes.ready} of ${nodes.wanted}`;
  }
  return state === 'Unknown' ? 'Unknown' : '–';
}

/** The manager reports the next change of a ClusterClass variable only in a message. */
export function describeNextChange({ state, nextChange }: Total, isInMessage: boolean): string {
  if (state === 'Unknown') {
    return 'Unknown';
  }
  if (isInMessage) {
    return "See the pool's status";
  }
  return nextChange ? formatTime(nextChange) : '–';
}
