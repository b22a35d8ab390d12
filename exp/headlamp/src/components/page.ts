import { createContext, useContext } from 'react';
import type { Permissions } from '../api/permissions';
import type { ClusterRow } from '../status/fleet';

/** A dialog that changes a Booking. It has keys instead of objects, so that it shows live data. */
export type Form =
  | { type: 'book'; rowKey: string }
  | { type: 'extend' | 'cancel'; rowKey: string; uid: string };

/** The state that all parts of the page share. Dialogs outlive the position of their table row. */
export interface Page {
  rows: Map<string, ClusterRow>;
  permissions: Permissions;
  openDetails(rowKey: string): void;
  openForm(form: Form): void;
}

export const PageContext = createContext<Page | undefined>(undefined);

export function usePage(): Page {
  const page = useContext(PageContext);
  if (!page) {
    throw new Error('usePage must be called inside ClustersPage');
  }
  return page;
}
