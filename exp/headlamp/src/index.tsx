import { K8s, registerRoute, registerSidebarEntry } from '@kinvolk/headlamp-plugin/lib';
import { useDispatch, useSelector } from 'react-redux';
import { useHistory } from 'react-router-dom';
import { ClustersPage, pageTitle } from './components/ClustersPage';

const name = '5spot';
const path = '/5spot';

/** Connects the page to Headlamp's current cluster and namespace filter. */
function Route() {
  const cluster = K8s.useCluster();
  const selected = useSelector(
    (state: { filter: { namespaces: Set<string> } }) => state.filter.namespaces
  );
  const namespaces = selected.size > 0 ? [...selected] : K8s.cluster.getAllowedNamespaces(cluster);
  const dispatch = useDispatch();
  const history = useHistory();

  // Like Headlamp's own box, this stores the choice for the next visit, and adds it to the address.
  function selectNamespace(namespace: string) {
    history.replace({ search: new URLSearchParams({ namespace }).toString() });
    dispatch({ type: 'filter/setNamespaceFilter', payload: [namespace] });
  }

  return <ClustersPage key={cluster} namespaces={namespaces} onSelectNamespace={selectNamespace} />;
}

// Headlamp bundles this icon, so it needs no internet access.
registerSidebarEntry({ parent: null, name, label: pageTitle, url: path, icon: 'mdi:calendar' });
registerRoute({ path, name: pageTitle, sidebar: name, exact: true, component: Route });
