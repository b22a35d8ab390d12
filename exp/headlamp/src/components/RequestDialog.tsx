import { Dialog } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { Alert, Button, DialogActions, DialogContent, Stack } from '@mui/material';
import { type FormEvent, type ReactNode, useState } from 'react';
import { messageOf } from '../api/client';

interface Props {
  title: string;
  submitLabel: string;
  invalid?: boolean;
  request(): Promise<void>;
  onClose(): void;
  children: ReactNode;
}

/** Sends one request. It stays open until the request succeeds, so that a rejection is never lost. */
export function RequestDialog({ title, submitLabel, invalid, request, onClose, children }: Props) {
  const [sending, setSending] = useState(false);
  const [failure, setFailure] = useState('');

  async function submit(event: FormEvent) {
    event.preventDefault();
    setSending(true);
    try {
      await request();
      onClose();
    } catch (error) {
      setFailure(`The request failed: ${messageOf(error)}`);
      setSending(false);
    }
  }

  return (
    <Dialog open title={title} maxWidth="sm" onClose={sending ? undefined : onClose}>
      <form onSubmit={submit}>
        <DialogContent>
          <Stack spacing={2.5} sx={{ overflowWrap: 'anywhere' }}>
            {children}
            {failure && <Alert severity="error">{failure}</Alert>}
          </Stack>
        </DialogContent>
        <DialogActions sx={{ px: 3, pb: 2 }}>
          <Button disabled={sending} onClick={onClose}>
            Back
          </Button>
          <Button type="submit" variant="contained" disabled={sending || invalid}>
            {submitLabel}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
