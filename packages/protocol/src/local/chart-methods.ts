import * as t from 'io-ts'

/** Seconds between two samples of the figures. */
export const FIGURE_SECONDS = 5

/** One sample of one line of a chart: values, each with how often it was seen. */
export const Figure = t.strict({
  name: t.string,
  line: t.string,
  values: t.readonlyArray(t.tuple([t.number, t.number])),
})
export type Figure = t.TypeOf<typeof Figure>

/** One for each period. `null`: it has no data. */
const Values = t.readonlyArray(t.union([t.number, t.null]))

/** Moments are whole seconds since 1970, in the Region's time. */
export const CHART_METHODS = {
  /** Stored figures, in the periods of all `spans`, one after the other. `omitted`: lines with lower figures. */
  charts: {
    params: t.strict({
      queries: t.readonlyArray(t.strict({ name: t.string, statistic: t.string })),
      spans: t.readonlyArray(t.strict({ from: t.Integer, periods: t.Integer })),
      periodSeconds: t.Integer,
    }),
    result: t.strict({
      results: t.readonlyArray(
        t.strict({ lines: t.readonlyArray(t.strict({ name: t.string, values: Values })), omitted: t.number }),
      ),
    }),
  },
  /** What an alarm holds against its threshold, in the periods up to the moment `at`. */
  alarmChart: {
    params: t.strict({ arn: t.string, at: t.Integer }),
    result: t.strict({ from: t.number, periodSeconds: t.number, values: Values }),
  },
} as const
export type ChartMethods = typeof CHART_METHODS

export const FIGURE_METHODS = {
  /** Stores one sample of the figures. `atMicros`: by the operator's clock. */
  keepFigures: { params: t.strict({ atMicros: t.number, figures: t.readonlyArray(Figure) }), result: t.strict({}) },
} as const
export type FigureMethods = typeof FIGURE_METHODS
