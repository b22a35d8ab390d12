// Draws a dashboard as Grafana does, without its server: Grafana's own components show
// the results of the dashboard's Prometheus queries.
import '@fontsource/inter/latin-400.css';
import '@fontsource/inter/latin-500.css';
import {
  FieldType, ThemeContext, applyFieldOverrides, applyNullInsertThreshold, cacheFieldDisplayNames, createDataFrame, createTheme,
  dateTime, getDisplayValueAlignmentFactors, getFieldDisplayValues, standardFieldConfigEditorRegistry, standardTransformers,
  standardTransformersRegistry, transformDataFrame,
} from '@grafana/data';
import { BigValue, GlobalStyles, Icon, PanelChrome, TimeSeries, VizRepeater } from '@grafana/ui';
import { TableNG } from '@grafana/ui/unstable';
import { createRoot } from 'react-dom/client';
import { firstValueFrom } from 'rxjs';

const theme = createTheme({ colors: { mode: 'light' } });
const replaceVariables = (text) => text; // Whoever calls draw has done so.

// The Grafana server normally registers these, among others.
standardFieldConfigEditorRegistry.setInit(() => ['unit', 'decimals', 'min', 'thresholds', 'color', 'custom'].map((id) => (
  { id, path: id, name: id, process: (value) => value, shouldApply: () => true })));
standardTransformersRegistry.setInit(() => [
  { id: 'organize', name: 'organize', transformation: () => Promise.resolve(standardTransformers.organizeFieldsTransformer) }]);

// Grafana's defaults for the settings that a dashboard omits.
const defaults = { timeseries: { color: { mode: 'palette-classic' } } };

// ask runs a Prometheus query, and converts the result as Grafana's data source does.
async function ask(prometheus, { from, to, step }, { expr, range, legendFormat, format }) {
  const times = range ? { start: from, end: to, step } : { time: to };
  const answer = await fetch(`${prometheus}/api/v1/query${range ? '_range' : ''}?${new URLSearchParams({ query: expr, ...times })}`);
  const { data, error } = await answer.json();
  if (error) {
    throw new Error(`${expr}: ${error}`);
  }
  const series = data.result.map(({ metric, value, values = [value] }) => ({
    metric, times: values.map(([time]) => time * 1000), values: values.map(([, text]) => (text === 'NaN' ? null : Number(text))),
  }));
  const time = (values) => ({ name: 'Time', type: FieldType.time, values, config: { interval: step * 1000 } });
  if (format === 'table') {
    const labels = [...new Set(series.flatMap(({ metric }) => Object.keys(metric)))].sort();
    return series.length === 0 ? [] : [createDataFrame({ fields: [
      time(series.map((s) => s.times[0])),
      ...labels.map((name) => ({ name, type: FieldType.string, values: series.map(({ metric }) => metric[name] ?? '') })),
      { name: 'Value', type: FieldType.number, values: series.map((s) => s.values[0]) },
    ] })];
  }
  const known = series.filter(({ values }) => values.some((value) => value !== null));
  return known.map(({ metric, times, values }) => createDataFrame({ fields: [time(times), {
    name: 'Value', type: FieldType.number, labels: metric, values,
    config: { displayNameFromDS: legendFormat.replace(/{{\s*(.+?)\s*}}/g, (_, label) => metric[label] ?? '') },
  }] }));
}

const views = {
  stat: ({ frames, width, height, panel: { options, fieldConfig } }) => (
    <VizRepeater width={width} height={height} orientation={options.orientation} autoGrid itemSpacing={3} source={frames}
      getAlignmentFactors={getDisplayValueAlignmentFactors}
      getValues={() => getFieldDisplayValues({ fieldConfig, reduceOptions: options.reduceOptions, replaceVariables, theme, data: frames })}
      renderValue={({ value, ...place }) => <BigValue {...options} {...place} theme={theme} value={value.display} />} />
  ),
  timeseries: ({ frames, width, height, range, panel: { options } }) => (
    <TimeSeries frames={frames.map((frame) => applyNullInsertThreshold({ frame }))} width={width} height={height}
      legend={options.legend} options={options} timeZone="utc"
      timeRange={{ from: dateTime(range.from * 1000), to: dateTime(range.to * 1000) }} />
  ),
  table: ({ frames, width, height, panel: { options, fieldConfig } }) => (
    <TableNG data={frames[0]} width={width} height={height} fieldConfig={fieldConfig} cellHeight={options.cellHeight} />
  ),
};

// A dashboard's grid has 24 columns, rows of 30 pixels, and 8 pixels between panels.
const gap = 8;
const row = 30 + gap;
const place = ({ x, y, w, h }, column) => ({ left: x * column, top: y * row, width: w * column - gap, height: h * row - gap });

// hides reports whether an element's content overflows it.
const hides = (element) => getComputedStyle(element).overflow !== 'visible'
  && (element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight);

// crop omits the row with the given title, and everything below it.
window.crop = (dashboard, title) => {
  const end = dashboard.panels.findIndex((panel) => panel.title === title);
  return end < 0 ? dashboard : { ...dashboard, panels: dashboard.panels.slice(0, end) };
};

// draw resolves to the titles of the panels that have no data, or do not show all of it.
window.draw = async (dashboard, prometheus, range, note) => {
  const panels = await Promise.all(dashboard.panels.map(async (panel) => {
    const answers = await Promise.all((panel.targets ?? []).map((target) => ask(prometheus, range, target)));
    const data = await firstValueFrom(transformDataFrame(panel.transformations ?? [], answers.flat()));
    const fieldConfig = { ...panel.fieldConfig, defaults: { ...defaults[panel.type], ...panel.fieldConfig?.defaults } };
    const frames = applyFieldOverrides({ data, fieldConfig, theme, timeZone: 'utc', replaceVariables });
    cacheFieldDisplayNames(frames);
    return { panel, frames };
  }));
  await Promise.all([400, 500].map((weight) => document.fonts.load(`${weight} 12px Inter`)));
  const margin = 16;
  const column = (document.body.clientWidth - 2 * margin + gap) / 24;
  const bottom = Math.max(...dashboard.panels.map(({ gridPos: { y, h } }) => y + h)) * row;
  createRoot(document.body).render(
    <ThemeContext.Provider value={theme}>
      <GlobalStyles />
      <main style={{ padding: margin }}>
        <header style={{ display: 'flex', justifyContent: 'space-between' }}>
          <h1 style={{ fontSize: 20 }}>{dashboard.title}</h1>
          <span style={{ color: theme.colors.text.secondary }}>{note}</span>
        </header>
        <div style={{ position: 'relative', height: bottom }}>
          {panels.map(({ panel, frames }) => {
            const { width, height, ...corner } = place(panel.gridPos, column);
            const View = views[panel.type];
            return (
              <section key={panel.id} title={panel.title} style={{ position: 'absolute', ...corner }}>
                {View ? (
                  <PanelChrome title={panel.title} description={panel.description} width={width} height={height}>
                    {(width, height) => (frames.length ? <View {...{ panel, frames, width, height, range }} /> : <i>No data</i>)}
                  </PanelChrome>
                ) : <h2 style={{ fontSize: 16 }}><Icon name="angle-down" /> {panel.title}</h2>}
              </section>
            );
          })}
        </div>
      </main>
    </ThemeContext.Provider>,
  );
  // Icons load last, and each panel has one.
  const sections = () => [...document.querySelectorAll('main > div > section')];
  do {
    await new Promise(requestAnimationFrame);
  } while (sections().length === 0 || !sections().every((section) => section.querySelector('svg path')));
  return sections().filter((section) => section.querySelector('i') || [...section.querySelectorAll('*')].some(hides)).map(({ title }) => title);
};
