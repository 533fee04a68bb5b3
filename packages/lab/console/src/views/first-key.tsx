import * as E from 'fp-ts/lib/Either.js'
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { KeyTask } from '@hsmlab/operator-api'
import { keyTaskCommand } from '../commands.ts'
import { Command } from '../components/command.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { status } from '../live.ts'
import type { Call } from '../operator/http-calls.ts'
import { isLive } from '../time.ts'

type Key = Readonly<{ clusterId: string; reference: string; label: string }>

type FieldProps = Readonly<{ name: string; value: string; set: (value: string) => void; type?: 'password' }>

const Field = ({ name, value, set, type }: FieldProps): JSX.Element => (
  <label>
    <small class="f">{name}</small>
    <input
      {...(type && { type })}
      required
      maxLength={126}
      autocomplete="off"
      value={value}
      onInput={(event) => set(event.currentTarget.value)}
    />
  </label>
)

type StepProps = Readonly<{
  call: Call
  task: KeyTask
  login: Readonly<{ username: string; password: string }>
  verb: string
  /** Receives the key's reference or the signature, or `undefined` after a failure. */
  onDone: (value: string | undefined) => void
  children: ComponentChildren
}>

/** A form that runs one task, with the equivalent command. */
const Step = ({ call, task, login: { username, password }, verb, onDone, children }: StepProps): JSX.Element => {
  const [isRunning, setRunning] = useState(false)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  const run = async (event: Event): Promise<void> => {
    event.preventDefault()
    setRunning(true)
    setProblem(undefined)
    const result = await call('runKeyTask', { pin: `${username}:${password}`, task })
    setRunning(false)
    if (E.isLeft(result)) setProblem(result.left.message)
    onDone(E.isLeft(result) ? undefined : result.right.value)
  }
  return (
    <form aria-label={verb} onSubmit={(event) => void run(event)}>
      <div class="row wraps">
        {children}
        <button type="submit" disabled={isRunning}>
          {isRunning ? 'Working …' : verb}
        </button>
      </div>
      {problem !== undefined && (
        <p class="bad lines" role="alert">
          {problem}
        </p>
      )}
      <Command text={keyTaskCommand(task, username)} />
    </form>
  )
}

/** Lets a crypto user create a P-256 key pair and sign a message with it. */
export const FirstKey = ({ call }: Readonly<{ call: Call }>): JSX.Element | undefined => {
  const [username, setUsername] = useState('user1')
  const [password, setPassword] = useState('')
  const [label, setLabel] = useState('my-first-key')
  const [message, setMessage] = useState('Hello')
  const [chosen, choose] = useState('')
  const [key, setKey] = useState<Key | undefined>(undefined)
  const [signature, setSignature] = useState<string | undefined>(undefined)
  const clusters = (status.value?.clusters ?? [])
    .filter(({ state }) => state === 'ACTIVE')
    .map((each) => each.clusterId)
  const clusterId = clusters.find((each) => each === chosen) ?? clusters[0]
  if (clusterId === undefined || !isLive.value) return undefined
  const login = { username, password }
  const onGenerated = (reference: string | undefined): void => {
    setSignature(undefined)
    setKey(reference === undefined ? undefined : { clusterId, label, reference })
  }
  return (
    <details class="card first-key">
      <summary>Create a key and sign with it</summary>
      <p class="f">
        Keys belong to crypto users. The ready-made cluster starts with user1, whose password is password1.
      </p>
      <Step
        call={call}
        task={{ task: 'generate', clusterId, label }}
        login={login}
        verb="Create key"
        onDone={onGenerated}
      >
        {clusters.length > 1 && (
          <label>
            <small class="f">Cluster of the key</small>
            <select value={clusterId} onChange={(event) => choose(event.currentTarget.value)}>
              {clusters.map((each) => (
                <option key={each}>{each}</option>
              ))}
            </select>
          </label>
        )}
        <Field name="Crypto user" value={username} set={setUsername} />
        <Field name="Password" type="password" value={password} set={setPassword} />
        <Field name="Label of the new key" value={label} set={setLabel} />
      </Step>
      {key !== undefined && (
        <Step
          call={call}
          task={{ task: 'sign', clusterId: key.clusterId, key: key.reference, data: toBase64(utf8Bytes(message)) }}
          login={login}
          verb="Sign"
          onDone={setSignature}
        >
          <Field name={`Message to sign with ${key.label}`} value={message} set={setMessage} />
        </Step>
      )}
      {key !== undefined && (
        <p role="status">
          {signature === undefined ? (
            'The key pair is in the HSMs. '
          ) : (
            <>
              Signature: <code>{signature}</code>
              <br />
            </>
          )}
          <KeyLink name={`${key.clusterId}/${key.reference}`}>See who created and used {key.label}</KeyLink>
        </p>
      )}
    </details>
  )
}
