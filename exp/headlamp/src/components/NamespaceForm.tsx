import { Alert, Box, Button } from '@mui/material';
import { type FormEvent, useState } from 'react';
import { Field } from './fields';

const dnsLabel = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Asks for a namespace. Headlamp's own box accepts none from a user who may not list namespaces. */
export function NamespaceForm({ onSelect }: { onSelect(namespace: string): void }) {
  const [text, setText] = useState('');
  const namespace = text.trim();
  const isValid = dnsLabel.test(namespace);
  const isUnfinished = namespace === '' || namespace.endsWith('-');
  const isMistyped = !isValid && !isUnfinished;

  function submit(event: FormEvent) {
    event.preventDefault();
    onSelect(namespace);
  }

  return (
    <Alert severity="info">
      Your access is limited to some namespaces. Enter the namespace of your Clusters.
      <Box
        component="form"
        onSubmit={submit}
        display="flex"
        flexWrap="wrap"
        alignItems="flex-start"
        gap={1}
        mt={2}
      >
        <Field
          label="Your namespace"
          value={text}
          error={isMistyped}
          helperText={isMistyped && 'Use at most 63 lower-case letters, digits and hyphens.'}
          inputProps={{ autoCapitalize: 'none' }}
          onChange={event => setText(event.target.value)}
        />
        <Button type="submit" variant="contained" disabled={!isValid}>
          Show Clusters
        </Button>
      </Box>
    </Alert>
  );
}
