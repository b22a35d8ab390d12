import { LightTooltip } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Box, Button } from '@mui/material';
import { useEffect, useState } from 'react';
import { messageOf } from '../api/client';
import type { Action } from '../api/permissions';
import { type Form, usePage } from './page';

interface Props {
  label: string;
  variant: 'text' | 'outlined' | 'contained';
  action: Action;
  form: Form;
  /** A reason to disable the button, regardless of the user's permissions. */
  obstacle?: string;
}

const asLink = { p: 0, minWidth: 0, lineHeight: 'inherit', textDecoration: 'underline' };

/** Opens a form. If the user may not take the action, it is disabled, and its tooltip has the reason. */
export function ActionButton({ label, variant, action, form, obstacle }: Props) {
  const { openForm } = usePage();
  const denial = useDenial(action);
  const reason = obstacle || denial;
  return (
    <LightTooltip title={reason}>
      <Box component="span" tabIndex={reason ? 0 : undefined}>
        <Button
          size="small"
          variant={variant}
          sx={variant === 'text' ? asLink : { whiteSpace: 'nowrap' }}
          disabled={reason !== ''}
          onClick={() => openForm(form)}
        >
          {label}
        </Button>
      </Box>
    </LightTooltip>
  );
}

function useDenial(action: Action): string {
  const { permissions } = usePage();
  const [denial, setDenial] = useState('Checking your permissions…');
  useEffect(() => {
    let isCurrent = true;
    void permissions
      .whyNot(action)
      .catch(error => `Your permissions cannot be checked: ${messageOf(error)}`)
      .then(reason => {
        if (isCurrent) {
          setDenial(reason);
        }
      });
    return () => {
      isCurrent = false;
    };
  }, [permissions, action]);
  return denial;
}
