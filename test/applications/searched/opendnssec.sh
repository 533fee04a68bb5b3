. "$(dirname "$0")/common.sh"

HSMUTIL='ods-hsmutil -c conf.xml'

setup() {
  cat >conf.xml <<END
<Configuration><RepositoryList><Repository name="hsm">
  <Module>$M</Module><TokenLabel>hsm1</TokenLabel><PIN>$PIN</PIN>
</Repository></RepositoryList></Configuration>
END
  new_key one 01 && new_key two 02
}
