import { parse } from 'yaml'
import { read } from '../repository.ts'

const PAGE = 'docs/testing/ci.md'

/** A file that the page shows in full or links to. Its first line is its path, such as `# .github/workflows/package.yml`. */
export type PageFile = Readonly<{ path: string; text: string }>

export const pageFiles = (): ReadonlyArray<PageFile> => {
  const shown = [...read(PAGE).matchAll(/^```yaml\n(.*?)^```$/gms)].map(([, text = '']) => text)
  const linked = [...read(PAGE).matchAll(/\.\.\/(examples\/ci\/.+?)\)/g)].map(([, path = '']) => read(path))
  const ofInit = `# .github/workflows/hsmlab.yml\n${read('examples/init/workflow.yml')}`
  return [...shown, ...linked, ofInit].map((text) => ({ path: /^# (\S+)/.exec(text)?.[1] ?? '', text }))
}

export type Step = Readonly<{ run?: string; env?: Readonly<Record<string, string>> }>
export type WorkflowJob = Readonly<{ steps: ReadonlyArray<Step>; env?: Readonly<Record<string, string>> }>
type Variables = Readonly<Record<string, string>>
export type GitlabJob = Readonly<{
  script: ReadonlyArray<string>
  variables?: Variables
  services?: ReadonlyArray<Readonly<{ variables?: Variables }>>
}>

const jobOf = <Job>(text: string): Job => {
  const { jobs, test } = parse(text) as Readonly<{ jobs?: Readonly<{ test: Job }>; test?: Job }>
  const job = jobs?.test ?? test
  if (job === undefined) throw new Error(`no job \`test\` in:\n${text}`)
  return job
}

/** The job `test` of the workflow `name`. */
export const workflowJob = (name: string): WorkflowJob => {
  const file = pageFiles().find(({ path }) => path === `.github/workflows/${name}.yml`)
  return jobOf<WorkflowJob>(file?.text ?? '')
}

/** The job `test` of the page's GitLab file that contains `word`. */
export const gitlabJob = (word: string): GitlabJob => {
  const file = pageFiles().find(({ path, text }) => path === '.gitlab-ci.yml' && text.includes(word))
  return jobOf<GitlabJob>(file?.text ?? '')
}
