// Stand-ins for the components that Headlamp provides at run time. test/headlamp uses the real ones.

import type { ComponentType, ReactNode } from 'react';

interface Props {
  title?: ReactNode;
  children?: ReactNode;
}

function Plain({ title, children }: Props) {
  return (
    <div>
      {title}
      {children}
    </div>
  );
}

export { Plain as Loader, Plain as SectionBox, Plain as SectionFilterHeader, Plain as StatusLabel };

export function LightTooltip({ title, children }: Props) {
  return <span title={String(title)}>{children}</span>;
}

export function Dialog(props: Props) {
  return (
    <div role="dialog">
      <Plain {...props} />
    </div>
  );
}

export function SimpleTable<T>({
  columns,
  data,
}: {
  columns: { getter(item: T): ReactNode }[];
  data: T[];
}) {
  return (
    <table>
      <tbody>
        {data.map((item, row) => (
          <tr key={row}>
            {columns.map(({ getter }, column) => (
              <td key={column}>{getter(item)}|</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Table<T>(props: {
  columns: { Cell: ComponentType<{ row: { original: T } }> }[];
  data: T[];
  emptyMessage: string;
}) {
  const columns = props.columns.map(({ Cell }) => ({
    getter: (original: T) => <Cell row={{ original }} />,
  }));
  return props.data.length > 0 ? (
    <SimpleTable columns={columns} data={props.data} />
  ) : (
    props.emptyMessage
  );
}
