import { posix } from 'node:path'
import { shellWord } from '@hsmlab/base'
import { type FirstTest, stepIf, XML_REPORT, xmlCheck } from './first-test.ts'
import { hsmlabIn, neighbourIn, type Project, template } from './project.ts'

export const PYTHON_FILES = /^(?:pyproject\.toml|setup\.(?:py|cfg)|(?:pytest|tox)\.ini|Pipfile|requirements[^/]*\.txt)$/
export const PYTHON_TEST = /(?:^|\/)(?:test_[^/]*|[^/]*_test|conftest)\.py$/
const REQUIREMENTS = /^(?:requirements\/|[^/]*requirements)[^/]*\.txt$/

/** `pattern` finds a binding in the settings or an import. */
const CLIENTS = [
  { name: 'PyKCS11', pattern: /\bpykcs11\b/i, file: 'test_pykcs11.py' },
  { name: 'python-pkcs11', pattern: /python[-_]pkcs11|^\s*(?:import|from) pkcs11\b/im, file: 'test_python_pkcs11.py' },
]
const KMS_CLIENT = { name: 'boto3', file: 'test_hsmlab.py' }

const MOTO = `moto mocks nothing under "hsmlab run" or --hsmlab: the calls reach hsmlab instead.
Tests fail there if they need moto's empty account or a service that hsmlab lacks.
Keep --hsmlab out of addopts, so that your usual run still uses moto.`

export const pythonTest = (project: Project): FirstTest => {
  const [settings, tests] = [
    `${project.read(PYTHON_FILES)}\n${project.read(REQUIREMENTS)}\n`,
    project.read(PYTHON_TEST),
  ]
  // unittest imports every test*.py, and pytest may not be installed.
  const isUnittest = /unittest|django/i.test(settings + tests) && !(settings + tests).includes('pytest')
  const path =
    project.files.find((each) => /(?:^|\/)(?:test_hsmlab|hsmlab_test)\.py$/.test(each)) ??
    posix.join(
      posix.dirname(neighbourIn(project, PYTHON_TEST) ?? 'tests/a.py'),
      isUnittest ? 'hsmlab_test.py' : 'test_hsmlab.py',
    )
  const isUvProject = project.folderWith('uv.lock') !== undefined
  const hasNoPip = isUvProject || /^uv =/m.test(project.readNearest('.venv/pyvenv.cfg'))
  const sources = `${settings}\n${project.read(/\.py$/)}`
  const client = CLIENTS.find(({ pattern }) => pattern.test(sources)) ?? KMS_CLIENT
  const hasMocks = /\bmoto\b/.test(settings + tests)
  const install = `pip install ${shellWord(`./${hsmlabIn(project)}`)} pytest ${client.name}`
  const requirements = project.files.filter((each) => REQUIREMENTS.test(each)).map((each) => ` -r ${shellWord(each)}`)
  const isPackage = project.files.includes('setup.py') || settings.includes('[build-system]')
  const usualCommand = isUvProject ? 'uv run pytest' : 'pytest'
  // One file cannot reach the suite's minimum coverage.
  const hasCoverage = /^addopts.*(?:\n[ \t].*)*--cov/m.test(settings)
  const command = `${usualCommand} --hsmlab ${shellWord(path)}${hasCoverage ? ' --no-cov' : ''}`
  return {
    path,
    text: template(client.file),
    steps: [
      `Install the plug-in in your virtual environment:\n${hasNoPip ? 'uv ' : ''}${install}`,
      ...stepIf(
        settings.includes('norecursedirs') && !settings.includes('node_modules'),
        "Add node_modules to norecursedirs, so that pytest does not collect hsmlab's examples.",
      ),
    ],
    notes: stepIf(hasMocks, MOTO),
    hasMocks,
    command,
    usualCommand,
    ciSteps: [
      ...(isUvProject
        ? ['pipx install uv', `uv sync && uv ${install}`]
        : [
            'python3 -m venv .venv && echo "$PWD/.venv/bin" >> "$GITHUB_PATH"',
            `${install}${requirements.join('')}${isPackage ? ' -e .' : ''}`,
          ]),
      `${command} --junitxml=${XML_REPORT}`,
    ],
    ciCheck: xmlCheck(XML_REPORT),
  }
}
