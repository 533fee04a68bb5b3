    <dependency>
      <groupId>com.amazonaws</groupId><artifactId>cloudhsm-jce</artifactId><version>0</version><scope>system</scope>
      <systemPath>${hsmlab.jars}/cloudhsm-jce.jar</systemPath>
    </dependency>
