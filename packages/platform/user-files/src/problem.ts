/** One error in a user's file. Lines count from 1. */
export type FileProblem = Readonly<{ line: number; message: string }>

/** Problems as a compiler prints them: `chaos/x.yaml:12: unknown fault 'kil-az'; did you mean kill-az?` */
export const problemText = (file: string, problems: ReadonlyArray<FileProblem>): string =>
  problems.map(({ line, message }) => `${file}:${line}: ${message}`).join('\n')

/** The line number of an offset in a text. */
export const lineOf = (text: string, offset: number): number => text.slice(0, offset).split('\n').length
