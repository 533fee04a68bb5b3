import { derivedId } from '@hsmlab/domain/cluster'

/** A family of public images. The images are only metadata, so their root volumes are empty. */
type Line = Readonly<{
  /** `%` stands for the release. */
  name: string
  release: string
  description: string
  owner: string
  architecture: 'x86_64' | 'arm64'
  rootDevice: string
  /** The size of the root volume in GiB. */
  size: number
  volumeType: 'gp2' | 'gp3' | 'standard'
  /** Instances of this image require IMDSv2. */
  needsTokens?: boolean
  isWindows?: boolean
}>

/** A lower `rank` means a newer image. */
export type Image = Line & Readonly<{ imageId: string; rank: number }>

const AMAZON = { owner: '137112412989', rootDevice: '/dev/xvda', size: 8 } as const
const AL2023 = { ...AMAZON, release: '8.20250908.0', volumeType: 'gp3', needsTokens: true } as const
const AL2 = { ...AMAZON, release: '20250902.3', volumeType: 'gp2' } as const
const UBUNTU = { owner: '099720109477', release: '20250821', rootDevice: '/dev/sda1', size: 8 } as const
const DEBIAN = { ...AMAZON, owner: '136693071363', release: '20250814-2204', volumeType: 'gp3' } as const
const RED_HAT = { owner: '309956199498', rootDevice: '/dev/sda1', size: 10, volumeType: 'gp3' } as const
const WINDOWS = { owner: '801119661308', release: '2025.08.13', rootDevice: '/dev/sda1', size: 30 } as const

const linuxLines = (architecture: Line['architecture']): ReadonlyArray<Line> => {
  const debianName = architecture === 'arm64' ? 'arm64' : 'amd64'
  const ubuntu = (folder: string, name: string, version: string): Line => ({
    ...UBUNTU,
    architecture,
    name: `ubuntu/images/${folder}/ubuntu-${name}-${version}-${debianName}-server-%`,
    description: `Canonical, Ubuntu, ${version} LTS, ${debianName} ${name} image`,
    volumeType: folder.endsWith('gp3') ? 'gp3' : 'gp2',
    needsTokens: folder.endsWith('gp3'),
  })
  const al2023 = (variant: string, kernel: string): Line => ({
    ...AL2023,
    architecture,
    name: `al2023-ami-${variant}2023.%-kernel-${kernel}-${architecture}`,
    description: `Amazon Linux 2023 AMI 2023.% ${architecture} HVM kernel-${kernel}`,
  })
  const al2 = (variant: string, title: string, ending: 'gp2' | 'ebs'): Line => ({
    ...AL2,
    architecture,
    name: `amzn2-ami-${variant}hvm-2.0.%-${architecture}-${ending}`,
    description: `Amazon Linux 2 ${title}AMI 2.0.% ${architecture} HVM ${ending}`,
    volumeType: ending === 'ebs' ? 'standard' : 'gp2',
  })
  return [
    al2023('', '6.1'),
    al2023('', '6.12'),
    al2023('minimal-', '6.1'),
    al2('', '', 'gp2'),
    al2('kernel-5.10-', 'Kernel 5.10 ', 'gp2'),
    al2('', '', 'ebs'),
    ubuntu('hvm-ssd-gp3', 'noble', '24.04'),
    ubuntu('hvm-ssd', 'jammy', '22.04'),
    ubuntu('hvm-ssd', 'focal', '20.04'),
    ubuntu('hvm-ssd', 'bionic', '18.04'),
    ubuntu('hvm-ssd', 'xenial', '16.04'),
    ...['13', '12', '11'].map((version) => ({
      ...DEBIAN,
      architecture,
      name: `debian-${version}-${debianName}-%`,
      description: `Debian ${version} (%)`,
    })),
    ...(
      [
        ['10', '0.0'],
        ['9', '6.0'],
        ['8', '10.0'],
      ] as const
    ).map(([version, release]) => ({
      ...RED_HAT,
      architecture,
      release,
      name: `RHEL-${version}.%_HVM-20250730-${architecture}-0-Hourly2-GP3`,
      description: 'Provided by Red Hat, Inc.',
    })),
  ]
}

/** The newest first, so that a loose filter with `most_recent` finds the usual image for x86. */
const allLines = (): ReadonlyArray<Line> => [
  ...linuxLines('x86_64'),
  ...linuxLines('arm64'),
  ...['2025', '2022', '2019', '2016'].map((version): Line => ({
    ...WINDOWS,
    architecture: 'x86_64',
    volumeType: 'gp2',
    isWindows: true,
    name: `Windows_Server-${version}-English-Full-Base-%`,
    description: `Microsoft Windows Server ${version} Full Locale English AMI provided by Amazon`,
  })),
]

/** The public images of a Region. As on AWS, their ids differ between Regions. */
export const imagesIn = (region: string): ReadonlyArray<Image> =>
  allLines().map((line, rank) => ({ ...line, rank, imageId: derivedId('ami', `${region} ${line.name}`) }))

export const isImageId = (text: string): boolean => /^ami-[\da-f]{8,17}$/.test(text)

/** Configuration files contain ids of real AWS images, which hsmlab cannot check. Any such id stands for a small Linux image. */
export const standInFor = (imageId: string): Image => ({
  ...AMAZON,
  imageId,
  rank: 0,
  name: imageId,
  release: '',
  description: 'An image that hsmlab does not know',
  architecture: 'x86_64',
  volumeType: 'gp2',
})

export const knownImage = (region: string, id: string): Image | undefined =>
  imagesIn(region).find(({ imageId }) => imageId === id)
