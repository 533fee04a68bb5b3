import { type Input, type Service, shapeOf } from '@hsmlab/aws-front'

/** Treats an empty string as an omitted member, unless the member is required. Terraform sends `DBName=` for "no name". */
export const ignoringBlanks = (service: Service): Service => {
  const { model } = service
  const rows = Object.entries(service.rows).map(([operation, row]) => {
    const { required = [] } = shapeOf(model, model.operations[operation]?.input ?? '')
    const given = (input: Input): Input =>
      Object.fromEntries(Object.entries(input).filter(([name, value]) => value !== '' || required.includes(name)))
    return [operation, { ...row, run: (input, call) => row.run(given(input), call) } satisfies typeof row] as const
  })
  return { ...service, rows: Object.fromEntries(rows) }
}
