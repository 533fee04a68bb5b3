import * as t from 'io-ts'

/** The sampling interval of the charts, in seconds. */
export const FIGURE_SECONDS = 5

/** One sample of a chart series: the observed values, each with its count. */
export const Figure = t.strict({
  name: t.string,
  line: t.string,
  values: t.readonlyArray(t.tuple([t.number, t.number])),
})
export type Figure = t.TypeOf<typeof Figure>

/** One value for each period; `null` if the period has no data. */
const Values = t.readonlyArray(t.union([t.number, t.null]))

/** Timestamps are whole seconds since 1970 on the Region's clock. */
export const CHART_METHODS = {
  /**
   * The stored series over the periods of all `spans`, in order. A query's `lines` limits it to the series with these names. `omitted`
   * counts the series left out for their lower values.
   */
  charts: {
    params: t.strict({
      queries: t.readonlyArray(
        t.intersection([
          t.strict({ name: t.string, statistic: t.string }),
          t.exact(t.partial({ lines: t.readonlyArray(t.string) })),
        ]),
      ),
      spans: t.readonlyArray(t.strict({ from: t.Integer, periods: t.Integer })),
      periodSeconds: t.Integer,
    }),
    result: t.strict({
      results: t.readonlyArray(
        t.strict({ lines: t.readonlyArray(t.strict({ name: t.string, values: Values })), omitted: t.number }),
      ),
    }),
  },
  /** The values that an alarm compares with its threshold, for the periods up to `at`. */
  alarmChart: {
    params: t.strict({ arn: t.string, at: t.Integer }),
    result: t.strict({ from: t.number, periodSeconds: t.number, values: Values }),
  },
} as const
export type ChartMethods = typeof CHART_METHODS

export const FIGURE_METHODS = {
  /** Stores one sample of each series. `atMicros` is on the operator's clock. */
  keepFigures: { params: t.strict({ atMicros: t.number, figures: t.readonlyArray(Figure) }), result: t.strict({}) },
} as const
export type FigureMethods = typeof FIGURE_METHODS
