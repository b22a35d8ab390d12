import { Link } from '@kinvolk/headlamp-plugin/lib/CommonComponents';
import { useEffect, useState } from 'react';
import { definitionOf } from '../api/client';
import type { Kind } from '../api/types';
import { usePage } from './page';

/** Names an object, and links to Headlamp's page of it if that page works for the user. */
export function ObjectLink(props: { kind: Kind; namespace: string; name: string }) {
  const { kind, namespace, name } = props;
  const { permissions, openDetails } = usePage();
  const [mayOpen, setMayOpen] = useState(false);
  useEffect(() => {
    void permissions.mayOpen(kind, namespace, name).then(setMayOpen, () => setMayOpen(false));
  }, [permissions, kind, namespace, name]);
  const text = `${kind} ${name}`;
  if (!mayOpen) {
    return text;
  }
  // Headlamp opens the object in a panel, which the dialog would cover.
  return (
    <span role="presentation" onClick={() => openDetails('')}>
      <Link
        routeName="customresource"
        params={{ crd: definitionOf(kind), namespace, crName: name }}
      >
        {text}
      </Link>
    </span>
  );
}
