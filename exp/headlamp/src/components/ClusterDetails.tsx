import { Dialog } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, DialogContent, Paper, Stack, Typography } from '@mui/material';
import { partition } from 'lodash';
import { Fragment, type ReactNode } from 'react';
import type { Kind, Verdict } from '../api/types';
import { useLists } from '../api/useLists';
import type { Capacity } from '../status/capacity';
import type { ClusterRow } from '../status/fleet';
import type { AetherView, GateView } from '../status/gates';
import type { MachineView } from '../status/machines';
import { type Taints, taintsOfMachine, taintsOfPool } from '../status/taints';
import { isOK, needsAttention, urgentFirst } from '../status/verdict';
import { BookButton, BookingActions } from './actions';
import { StateLabel, VerdictMessage } from './labels';
import { ListAlerts } from './ListAlerts';
import { MachineTable } from './MachineTable';
import { ObjectLink } from './ObjectLink';
import { describeBooking, describeFindings, describeNextChange, describeOverride } from './wording';

const machineKind = ['Machine'] as const;

/** The lines about an object, by their label. Empty ones are left out. */
type Facts = Record<string, ReactNode>;

export function ClusterDetails({ row, onClose }: { row: ClusterRow; onClose(): void }) {
  const { namespace } = row;
  // Only the Machines of this Cluster are watched, because a fleet can have many thousands.
  const lists = useLists(machineKind, [namespace], `cluster.x-k8s.io/cluster-name=${row.name}`);
  const machines = lists?.failures.length === 0 ? lists.items.Machine : undefined;
  const card = ({ kind, name }: { kind: Kind; name: string }, facts: Facts) => (
    <Card
      key={`${kind}/${name}`}
      title={<ObjectLink kind={kind} namespace={namespace} name={name} />}
      facts={facts}
    />
  );
  const section = (view: { kind: Kind; name: string; verdict: Verdict }, facts: Facts) => ({
    verdict: view.verdict,
    content: card(view, facts),
  });
  const machineCard = (view: MachineView) =>
    card(view, {
      ...capacityFacts(view),
      ...taintFacts(taintsOfMachine(view, machines), view.verdict),
    });
  const sections = [
    ...row.bookings.map(view =>
      section(view, {
        'Booked by': describeBooking(view.booking),
        Status: <Status verdict={view.verdict} />,
        Actions: <BookingActions rowKey={row.key} booking={view.booking} />,
      })
    ),
    ...row.pools.map(view =>
      section(view, {
        ...capacityFacts(view),
        Schedules: [
          ...view.reports.map(({ schedule: { metadata } }) => (
            <Box key={metadata.uid}>
              <ObjectLink kind="ScheduledPool" namespace={namespace} name={metadata.name} />
            </Box>
          )),
          ...(view.variable ? ['The ClusterClass variable "schedule"'] : []),
        ],
        ...taintFacts(taintsOfPool(view, row.cluster, machines), view.verdict),
      })
    ),
    ...row.gates.map(view => section(view, gateFacts(view))),
    ...row.aether.map(view => section(view, aetherFacts(view))),
  ];
  // The table can be long, so no card that needs attention follows it.
  const [urgent, others] = partition(urgentFirst(sections), each => needsAttention(each.verdict));
  const table = <MachineTable key="machines" machines={row.machines} renderDetails={machineCard} />;
  const rest = others.map(each => each.content);
  const hasUrgentMachine = row.machines.some(view => needsAttention(view.verdict));
  return (
    <Dialog open maxWidth="md" title={row.key} onClose={onClose}>
      <DialogContent>
        <Stack spacing={1.5}>
          {card(
            { kind: 'Cluster', name: row.name },
            {
              State: <StateLabel total={row} />,
              Status: !isOK(row.verdict) && <Status verdict={row.verdict} />,
              Objects: row.findings.length > 1 && describeFindings(row.findings),
              Action: <BookButton row={row} />,
            }
          )}
          {urgent.map(each => each.content)}
          {hasUrgentMachine ? [table, ...rest] : [...rest, table]}
          {lists && <ListAlerts failures={lists.failures} polled={lists.polled} />}
        </Stack>
      </DialogContent>
    </Dialog>
  );
}

function capacityFacts(view: Capacity): Facts {
  const hasStatus = view.state !== 'No schedule' || needsAttention(view.verdict);
  return {
    State: <StateLabel total={view} />,
    Status: hasStatus && <Status verdict={view.verdict} />,
    Next: describeNextChange([view]),
    Override: view.overrides.map(describeOverride).join('\n'),
    // The times stay in the schedule's time zone, because only they name the zone of its hours.
    Hours: view.hours?.message,
  };
}

/** Leaves out the conflicts that the card already shows as its status. */
function taintFacts({ declared, applied, conflicts }: Taints, verdict: Verdict): Facts {
  return {
    Taints: declared.join('\n'),
    Applied: applied.join('\n'),
    Conflicts: conflicts.filter(conflict => !verdict.message?.includes(conflict)).join('\n'),
  };
}

function gateFacts({ gate, gatedNodes, verdict, problems }: GateView): Facts {
  return {
    Taint: gate.spec.taint.key,
    'Gated Nodes': `${gatedNodes ?? 'Unknown'}${gate.spec.dryRun ? ' (dry run)' : ''}`,
    Status: <Status verdict={verdict} />,
    Problems: problems.filter(problem => problem !== verdict.message).join('\n'),
  };
}

function aetherFacts({ installation, verdict }: AetherView): Facts {
  const { ready = 0, desired } = installation.status?.agents ?? {};
  return {
    AetherAddon: installation.spec.addonName,
    'Ready agents': desired === undefined ? 'Unknown' : `${ready} of ${desired}`,
    Status: <Status verdict={verdict} />,
  };
}

/** The full message. A fault also has its reason, by which users find it in the reference. */
function Status({ verdict }: { verdict: Verdict }) {
  const reason = needsAttention(verdict) && verdict.reason ? ` (${verdict.reason})` : '';
  return <VerdictMessage verdict={{ ...verdict, message: `${verdict.message ?? ''}${reason}` }} />;
}

function Card({ title, facts }: { title: ReactNode; facts: Facts }) {
  const present = Object.entries(facts).filter(([, value]) =>
    Array.isArray(value) ? value.length > 0 : value
  );
  return (
    <Paper component="section" variant="outlined" sx={{ p: 1.5, overflowWrap: 'anywhere' }}>
      <Typography component="h2" fontWeight="bold" gutterBottom>
        {title}
      </Typography>
      <Typography
        component="dl"
        variant="body2"
        sx={{ display: 'grid', gridTemplateColumns: '5.5rem minmax(0, 1fr)', gap: 0.75 }}
      >
        {present.map(([label, value]) => (
          <Fragment key={label}>
            <Box component="dt" color="text.secondary">
              {label}
            </Box>
            <Box component="dd" m={0} whiteSpace="pre-line">
              {value}
            </Box>
          </Fragment>
        ))}
      </Typography>
    </Paper>
  );
}
