# Registers the key storage provider, creates a key with certreq, and signs with SignTool: docs/recipes/windows-ksp.md.
# It changes the machine's certificate stores, so it is meant for a throw-away machine. It needs an administrator, and hsmlab on the PATH.
$ErrorActionPreference = 'Stop'
$PSNativeCommandUseErrorActionPreference = $true

function Assert-Match($Lines, $Pattern) {
  if (($Lines -join "`n") -notmatch $Pattern) { throw "Expected '$Pattern' in: $Lines" }
}

function Test-Registered {
  Test-Path 'HKLM:\SYSTEM\CurrentControlSet\Control\Cryptography\Providers\CloudHSM Key Storage Provider'
}

$folder = New-Item -ItemType Directory (Join-Path ([IO.Path]::GetTempPath()) "hsmlab-ksp-$PID")
Set-Location $folder
$env:HSMLAB_DATA = Join-Path $folder 'data'
$signtool = Get-Item "${env:ProgramFiles(x86)}\Windows Kits\10\bin\10.*\x64\signtool.exe" | Select-Object -Last 1

hsmlab.cmd install-client
if (-not (Test-Registered)) { throw 'install-client did not register the provider' }
& "$env:ProgramFiles\Amazon\CloudHSM\tools\set_cloudhsm_credentials.exe" --username user1 --password password1
& "$env:ProgramFiles\Amazon\CloudHSM\bin\configure-ksp.cmd" --log-level debug
hsmlab.cmd up --detach
try {
  Set-Content request.inf @'
[NewRequest]
Subject = "CN=hsmlab code signing"
RequestType = Cert
ProviderName = "CloudHSM Key Storage Provider"
KeyContainer = code-signing
KeyAlgorithm = RSA
KeyLength = 2048
HashAlgorithm = SHA256
KeyUsage = CERT_DIGITAL_SIGNATURE_KEY_USAGE
MachineKeySet = True

[EnhancedKeyUsageExtension]
OID = 1.3.6.1.5.5.7.3.3
'@
  certreq -q -new request.inf signer.cer
  certutil -addstore Root signer.cer
  $thumbprint = (Get-ChildItem Cert:\LocalMachine\My | Where-Object Subject -EQ 'CN=hsmlab code signing').Thumbprint

  hsmlab.cmd chaos kill-az us-east-1a
  Set-Content app.ps1 'Write-Output signed'
  & $signtool sign /v /fd sha256 /sm /sha1 $thumbprint app.ps1
  & $signtool verify /v /pa app.ps1
  # The HSMs must have made the signature.
  Assert-Match (hsmlab.cmd audit key code-signing) 'signtool'
} finally {
  Get-Content "$env:ProgramData\Amazon\CloudHSM\run\cloudhsm-ksp.log" -ErrorAction Continue
  hsmlab.cmd down
}

hsmlab.cmd install-client --remove
if (Test-Registered) { throw 'install-client --remove left the provider registered' }
