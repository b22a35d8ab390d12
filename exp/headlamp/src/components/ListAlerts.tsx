import { Alert } from '@mui/material';
import { groupBy, uniq } from 'lodash';
import type { Kind } from '../api/types';
import type { ListFailure } from '../api/useLists';
import { retryMs } from '../api/watch';
import { pluralsOf } from '../status/fleet';

/** Reports the kinds that cannot be listed or watched, once for each cause. */
export function ListAlerts({ failures, polled }: { failures: ListFailure[]; polled: Kind[] }) {
  return (
    <>
      {Object.entries(groupBy(failures, 'cause')).map(([cause, affected]) => (
        <Alert key={cause} severity="error">
          Cannot read {pluralsOf(uniq(affected.map(failure => failure.kind)))}. {cause}
        </Alert>
      ))}
      {polled.length > 0 && (
        <Alert severity="warning">
          Cannot watch {pluralsOf(polled)}, so they are read every {retryMs / 1000} seconds. Check
          that you have the verb watch, and that your proxy allows WebSockets.
        </Alert>
      )}
    </>
  );
}
