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

export { Plain as Loader, Plain as SectionBox, Plain as SectionFilterHeader };

export function StatusLabel({ children }: Props) {
  return <span>{children}</span>;
}

export function Link({ params, children }: Props & { params: Record<string, string> }) {
  return <a href={Object.values(params).join('/')}>{children}</a>;
}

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

export function Table<T>(props: {
  columns: { Cell: ComponentType<{ row: { original: T } }> }[];
  data: T[];
  emptyMessage: string;
}) {
  if (props.data.length === 0) {
    return props.emptyMessage;
  }
  return (
    <table>
      <tbody>
        {props.data.map((original, row) => (
          <tr key={row}>
            {props.columns.map(({ Cell }, column) => (
              <td key={column}>
                <Cell row={{ original }} />|
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
