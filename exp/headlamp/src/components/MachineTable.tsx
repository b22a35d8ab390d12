import { Link, Paper, Table, TableBody, TableCell, TableHead, TableRow } from '@mui/material';
import { sortBy } from 'lodash';
import { Fragment, type ReactNode, useState } from 'react';
import type { MachineView } from '../status/machines';
import { isOK, urgentFirst } from '../status/verdict';
import { VerdictMessage } from './labels';
import { describeNextChange, describeOverride } from './wording';

interface Props {
  machines: MachineView[];
  renderDetails(view: MachineView): ReactNode;
}

/** On a phone, only the details have these columns. */
const optional = { display: { xs: 'none', sm: 'table-cell' }, whiteSpace: 'nowrap' };

/** Lists the ScheduledMachines of a Cluster, with the failures first. A click on a name shows its details. */
export function MachineTable({ machines, renderDetails }: Props) {
  const [opened, setOpened] = useState('');
  if (machines.length === 0) {
    return null;
  }
  return (
    <Paper variant="outlined">
      <Table
        size="small"
        aria-label="ScheduledMachines"
        sx={{ 'th, td': { px: 1.5, verticalAlign: 'baseline' } }}
      >
        <TableHead>
          <TableRow>
            <TableCell sx={{ minWidth: '6rem' }}>Host</TableCell>
            <TableCell sx={optional}>State</TableCell>
            <TableCell>Status</TableCell>
            <TableCell sx={optional}>Next</TableCell>
          </TableRow>
        </TableHead>
        <TableBody>
          {urgentFirst(sortBy(machines, 'name')).map(view => (
            <Fragment key={view.name}>
              <TableRow>
                <TableCell>
                  <Link
                    component="button"
                    variant="body2"
                    textAlign="left"
                    aria-expanded={view.name === opened}
                    onClick={() => setOpened(view.name === opened ? '' : view.name)}
                  >
                    {view.name}
                  </Link>
                </TableCell>
                <TableCell sx={optional}>{view.state}</TableCell>
                <TableCell>
                  <VerdictMessage verdict={{ ...view.verdict, message: remarkOn(view) }} />
                </TableCell>
                <TableCell sx={optional}>{describeNextChange([view])}</TableCell>
              </TableRow>
              {view.name === opened && (
                <TableRow>
                  <TableCell colSpan={4}>{renderDetails(view)}</TableCell>
                </TableRow>
              )}
            </Fragment>
          ))}
        </TableBody>
      </Table>
    </Paper>
  );
}

/** A healthy host has no message, so that its row is short. */
function remarkOn({ verdict, overrides }: MachineView): string | undefined {
  return isOK(verdict) ? overrides.map(describeOverride).join() : verdict.message || verdict.reason;
}
