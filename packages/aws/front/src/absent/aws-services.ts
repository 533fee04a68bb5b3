/**
 * Made by `scripts/aws/make-aws-service-table` from the service models of botocore 1.43.11 (see NOTICE). A line is
 * a service: signing name, service id, title, protocol, version of the API, prefix of its host, prefix of `X-Amz-Target`,
 * and its host where that is not `<prefix>.<Region>.amazonaws.com`.
 */
export const AWS_SERVICES = `
access-analyzer|AccessAnalyzer|Access Analyzer|rest-json|2019-11-01|access-analyzer||
account|Account|AWS Account|rest-json|2021-02-01|account||account.us-east-1.amazonaws.com
acm|ACM|ACM|json|2015-12-08|acm|CertificateManager|
acm-pca|ACM PCA|ACM-PCA|json|2017-08-22|acm-pca|ACMPrivateCA|
aiops|AIOps|AWS AI Ops|rest-json|2018-05-10|aiops||
aps|amp|Amazon Prometheus Service|rest-json|2020-08-01|aps||
amplify|Amplify|Amplify|rest-json|2017-07-25|amplify||
amplifybackend|AmplifyBackend|AmplifyBackend|rest-json|2020-08-11|amplifybackend||
amplifyuibuilder|AmplifyUIBuilder|AWS Amplify UI Builder|rest-json|2021-08-11|amplifyuibuilder||
apigateway|API Gateway|Amazon API Gateway|rest-json|2015-07-09|apigateway||
execute-api|ApiGatewayManagementApi|AmazonApiGatewayManagementApi|rest-json|2018-11-29|execute-api||
apigateway|ApiGatewayV2|AmazonApiGatewayV2|rest-json|2018-11-29|apigateway||
appconfig|AppConfig|AppConfig|rest-json|2019-10-09|appconfig||
appconfig|AppConfigData|AWS AppConfig Data|rest-json|2021-11-11|appconfigdata||
appfabric|AppFabric|AppFabric|rest-json|2023-05-19|appfabric||
appflow|Appflow|Amazon Appflow|rest-json|2020-08-23|appflow||
app-integrations|AppIntegrations|Amazon AppIntegrations Service|rest-json|2020-07-29|app-integrations||
application-autoscaling|Application Auto Scaling|Application Auto Scaling|json|2016-02-06|application-autoscaling|AnyScaleFrontendService|
applicationinsights|Application Insights|Application Insights|json|2018-11-25|applicationinsights|EC2WindowsBarleyService|
application-signals|Application Signals|Amazon CloudWatch Application Signals|rest-json|2024-04-15|application-signals||
application-cost-profiler|ApplicationCostProfiler|AWS Application Cost Profiler|rest-json|2020-09-10|application-cost-profiler||
appmesh|App Mesh|AWS App Mesh|rest-json|2019-01-25|appmesh||
apprunner|AppRunner|AWS App Runner|json|2020-05-15|apprunner|AppRunner|
appstream|AppStream|Amazon AppStream|json|2016-12-01|appstream2|PhotonAdminProxyService|
appsync|AppSync|AWSAppSync|rest-json|2017-07-25|appsync||
arc-region-switch|ARC Region switch|ARC - Region switch|smithy-rpc-v2-cbor|2022-07-26|arc-region-switch|ArcRegionSwitch|
arc-zonal-shift|ARC Zonal Shift|AWS ARC - Zonal Shift|rest-json|2022-10-30|arc-zonal-shift||
artifact|Artifact|AWS Artifact|rest-json|2018-05-10|artifact||
athena|Athena|Amazon Athena|json|2017-05-18|athena|AmazonAthena|
auditmanager|AuditManager|AWS Audit Manager|rest-json|2017-07-25|auditmanager||
autoscaling|Auto Scaling|Auto Scaling|query|2011-01-01|autoscaling||
autoscaling-plans|Auto Scaling Plans|AWS Auto Scaling Plans|json|2018-01-06|autoscaling-plans|AnyScaleScalingPlannerFrontendService|
b2bi|b2bi|AWS B2BI|json|2022-06-23|b2bi|B2BI|
backup|Backup|AWS Backup|rest-json|2018-11-15|backup||
backup-gateway|Backup Gateway|AWS Backup Gateway|json|2021-01-01|backup-gateway|BackupOnPremises_v20210101|
backup-search|BackupSearch|AWS Backup Search|rest-json|2018-05-10|backup-search||
batch|Batch|AWS Batch|rest-json|2016-08-10|batch||
bcm-dashboards|BCM Dashboards|AWS Billing and Cost Management Dashboards|json|2025-08-18|bcm-dashboards|AWSBCMDashboardsService|
bcm-data-exports|BCM Data Exports|AWS Billing and Cost Management Data Exports|json|2023-11-26|bcm-data-exports|AWSBillingAndCostManagementDataExports|
bcm-pricing-calculator|BCM Pricing Calculator|AWS Billing and Cost Management Pricing Calculator|json|2024-06-19|bcm-pricing-calculator|AWSBCMPricingCalculator|
bcm-recommended-actions|BCM Recommended Actions|AWS Billing and Cost Management Recommended Actions|json|2024-11-14|bcm-recommended-actions|AWSBillingAndCostManagementRecommendedActions|
bedrock|Bedrock|Amazon Bedrock|rest-json|2023-04-20|bedrock||
bedrock|Bedrock Agent|Agents for Amazon Bedrock|rest-json|2023-06-05|bedrock-agent||
bedrock|Bedrock Agent Runtime|Agents for Amazon Bedrock Runtime|rest-json|2023-07-26|bedrock-agent-runtime||
bedrock-agentcore|Bedrock AgentCore|Amazon Bedrock AgentCore|rest-json|2024-02-28|bedrock-agentcore||
bedrock-agentcore|Bedrock AgentCore Control|Amazon Bedrock AgentCore Control|rest-json|2023-06-05|bedrock-agentcore-control||
bedrock|Bedrock Data Automation|Data Automation for Amazon Bedrock|rest-json|2023-07-26|bedrock-data-automation||
bedrock|Bedrock Data Automation Runtime|Runtime for Amazon Bedrock Data Automation|json|2024-06-13|bedrock-data-automation-runtime|AmazonBedrockKeystoneRuntimeService|
bedrock|Bedrock Runtime|Amazon Bedrock Runtime|rest-json|2023-09-30|bedrock-runtime||
billing|Billing|AWS Billing|json|2023-09-07|billing|AWSBilling|
billingconductor|billingconductor|AWSBillingConductor|rest-json|2021-07-30|billingconductor||billingconductor.us-east-1.amazonaws.com
braket|Braket|Braket|rest-json|2019-09-01|braket||
budgets|Budgets|AWSBudgets|json|2016-10-20|budgets|AWSBudgetServiceGateway|budgets.amazonaws.com
ce|Cost Explorer|AWS Cost Explorer|json|2017-10-25|ce|AWSInsightsIndexService|ce.us-east-1.amazonaws.com
chatbot|chatbot|AWS Chatbot|rest-json|2017-10-11|chatbot||
chime|Chime|Amazon Chime|rest-json|2018-05-01|chime||chime.us-east-1.amazonaws.com
chime|Chime SDK Identity|Amazon Chime SDK Identity|rest-json|2021-04-20|identity-chime||
chime|Chime SDK Media Pipelines|Amazon Chime SDK Media Pipelines|rest-json|2021-07-15|media-pipelines-chime||
chime|Chime SDK Meetings|Amazon Chime SDK Meetings|rest-json|2021-07-15|meetings-chime||
chime|Chime SDK Messaging|Amazon Chime SDK Messaging|rest-json|2021-05-15|messaging-chime||
chime|Chime SDK Voice|Amazon Chime SDK Voice|rest-json|2022-08-03|voice-chime||
cleanrooms|CleanRooms|AWS Clean Rooms Service|rest-json|2022-02-17|cleanrooms||
cleanrooms-ml|CleanRoomsML|AWS Clean Rooms ML|rest-json|2023-09-06|cleanrooms-ml||
cloud9|Cloud9|AWS Cloud9|json|2017-09-23|cloud9|AWSCloud9WorkspaceManagementService|
cloudcontrolapi|CloudControl|CloudControlApi|json|2021-09-30|cloudcontrolapi|CloudApiService|
clouddirectory|CloudDirectory|Amazon CloudDirectory|rest-json|2017-01-11|clouddirectory||
cloudformation|CloudFormation|AWS CloudFormation|query|2010-05-15|cloudformation||
cloudfront|CloudFront|CloudFront|rest-xml|2020-05-31|cloudfront||cloudfront.amazonaws.com
cloudfront-keyvaluestore|CloudFront KeyValueStore|Amazon CloudFront KeyValueStore|rest-json|2022-07-26|cloudfront-keyvaluestore||
cloudhsm|CloudHSM|CloudHSM|json|2014-05-30|cloudhsm|CloudHsmFrontendService|
cloudhsm|CloudHSM V2|CloudHSM V2|json|2017-04-28|cloudhsmv2|BaldrApiService|
cloudsearch|CloudSearch|Amazon CloudSearch|query|2013-01-01|cloudsearch||
cloudsearch|CloudSearch Domain|Amazon CloudSearch Domain|rest-json|2013-01-01|cloudsearchdomain||
cloudtrail|CloudTrail|CloudTrail|json|2013-11-01|cloudtrail|com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101|
cloudtrail-data|CloudTrail Data|AWS CloudTrail Data Service|rest-json|2021-08-11|cloudtrail-data||
monitoring|CloudWatch|CloudWatch|smithy-rpc-v2-cbor|2010-08-01|monitoring|GraniteServiceVersion20100801|
codeartifact|codeartifact|CodeArtifact|rest-json|2018-09-22|codeartifact||
codebuild|CodeBuild|AWS CodeBuild|json|2016-10-06|codebuild|CodeBuild_20161006|
codecatalyst|CodeCatalyst|Amazon CodeCatalyst|rest-json|2022-09-28|codecatalyst||codecatalyst.global.api.aws
codecommit|CodeCommit|CodeCommit|json|2015-04-13|codecommit|CodeCommit_20150413|
codeconnections|CodeConnections|AWS CodeConnections|json|2023-12-01|codeconnections|com.amazonaws.codeconnections.CodeConnections_20231201|
codedeploy|CodeDeploy|CodeDeploy|json|2014-10-06|codedeploy|CodeDeploy_20141006|
codeguru-reviewer|CodeGuru Reviewer|CodeGuruReviewer|rest-json|2019-09-19|codeguru-reviewer||
codeguru-security|CodeGuru Security|Amazon CodeGuru Security|rest-json|2018-05-10|codeguru-security||
codeguru-profiler|CodeGuruProfiler|Amazon CodeGuru Profiler|rest-json|2019-07-18|codeguru-profiler||
codepipeline|CodePipeline|CodePipeline|json|2015-07-09|codepipeline|CodePipeline_20150709|
codestar-connections|CodeStar connections|AWS CodeStar connections|json|2019-12-01|codestar-connections|com.amazonaws.codestar.connections.CodeStar_connections_20191201|
codestar-notifications|codestar notifications|AWS CodeStar Notifications|rest-json|2019-10-15|codestar-notifications||
cognito-identity|Cognito Identity|Amazon Cognito Identity|json|2014-06-30|cognito-identity|AWSCognitoIdentityService|
cognito-idp|Cognito Identity Provider|Amazon Cognito Identity Provider|json|2016-04-18|cognito-idp|AWSCognitoIdentityProviderService|
cognito-sync|Cognito Sync|Amazon Cognito Sync|rest-json|2014-06-30|cognito-sync||
comprehend|Comprehend|Amazon Comprehend|json|2017-11-27|comprehend|Comprehend_20171127|
comprehendmedical|ComprehendMedical|ComprehendMedical|smithy-rpc-v2-cbor|2018-10-30|comprehendmedical|ComprehendMedical_20181030|
compute-optimizer|Compute Optimizer|AWS Compute Optimizer|smithy-rpc-v2-cbor|2019-11-01|compute-optimizer|ComputeOptimizerService|
aco-automation|Compute Optimizer Automation|Compute Optimizer Automation|smithy-rpc-v2-cbor|2025-09-22|aco-automation|ComputeOptimizerAutomationService|
config|Config Service|Config Service|json|2014-11-12|config|StarlingDoveService|
connect|Connect|Amazon Connect|rest-json|2017-08-08|connect||
connect|Connect Contact Lens|Amazon Connect Contact Lens|rest-json|2020-08-21|contact-lens||
connect-campaigns|ConnectCampaigns|AmazonConnectCampaignService|rest-json|2021-01-30|connect-campaigns||
connect-campaigns|ConnectCampaignsV2|AmazonConnectCampaignServiceV2|rest-json|2024-04-23|connect-campaigns||
cases|ConnectCases|ConnectCases|rest-json|2022-10-03|cases||
health-agent|ConnectHealth|Connect Health|rest-json|2025-01-29|health-agent||
execute-api|ConnectParticipant|Amazon Connect Participant|rest-json|2018-09-07|participant.connect||
controlcatalog|ControlCatalog|AWS Control Catalog|rest-json|2018-05-10|controlcatalog||
controltower|ControlTower|AWS Control Tower|rest-json|2018-05-10|controltower||
cost-optimization-hub|Cost Optimization Hub|Cost Optimization Hub|json|2022-07-26|cost-optimization-hub|CostOptimizationHubService|
cur|Cost and Usage Report Service|AWS Cost and Usage Report Service|json|2017-01-06|cur|AWSOrigamiServiceGatewayService|
profile|Customer Profiles|Customer Profiles|rest-json|2020-08-15|profile||
databrew|DataBrew|AWS Glue DataBrew|rest-json|2017-07-25|databrew||
dataexchange|DataExchange|AWS Data Exchange|rest-json|2017-07-25|dataexchange||
datapipeline|Data Pipeline|AWS Data Pipeline|json|2012-10-29|datapipeline|DataPipeline|
datasync|DataSync|DataSync|json|2018-11-09|datasync|FmrsService|
datazone|DataZone|Amazon DataZone|rest-json|2018-05-10|datazone||datazone.{region}.api.aws
dax|DAX|Amazon DAX|json|2017-04-19|dax|AmazonDAXV3|
deadline|deadline|AWSDeadlineCloud|rest-json|2023-10-12|deadline||
detective|Detective|Amazon Detective|rest-json|2018-10-26|api.detective||
devicefarm|Device Farm|AWS Device Farm|json|2015-06-23|devicefarm|DeviceFarm_20150623|
aidevops|DevOps Agent|AWS DevOps Agent Service|rest-json|2026-01-01|aidevops||
devops-guru|DevOps Guru|Amazon DevOps Guru|rest-json|2020-12-01|devops-guru||
directconnect|Direct Connect|AWS Direct Connect|json|2012-10-25|directconnect|OvertureService|
discovery|Application Discovery Service|AWS Application Discovery Service|json|2015-11-01|discovery|AWSPoseidonService_V2015_11_01|
dlm|DLM|Amazon DLM|rest-json|2018-01-12|dlm||
dms|Database Migration Service|AWS Database Migration Service|json|2016-01-01|dms|AmazonDMSv20160101|
rds|DocDB|Amazon DocDB|query|2014-10-31|rds||
docdb-elastic|DocDB Elastic|DocDB Elastic|rest-json|2022-11-28|docdb-elastic||
drs|drs|drs|rest-json|2020-02-26|drs||
ds|Directory Service|Directory Service|json|2015-04-16|ds|DirectoryService_20150416|
ds-data|Directory Service Data|AWS Directory Service Data|rest-json|2023-05-31|ds-data||
dsql|DSQL|Amazon Aurora DSQL|rest-json|2018-05-10|dsql||
dynamodb|DynamoDB|DynamoDB|json|2012-08-10|dynamodb|DynamoDB_20120810|
dynamodb|DynamoDB Streams|Amazon DynamoDB Streams|json|2012-08-10|streams.dynamodb|DynamoDBStreams_20120810|
ebs|EBS|Amazon EBS|rest-json|2019-11-02|ebs||
ec2|EC2|Amazon EC2|ec2|2016-11-15|ec2||
ec2-instance-connect|EC2 Instance Connect|EC2 Instance Connect|json|2018-04-02|ec2-instance-connect|AWSEC2InstanceConnectService|
ecr|ECR|Amazon ECR|json|2015-09-21|api.ecr|AmazonEC2ContainerRegistry_V20150921|
ecr-public|ECR PUBLIC|Amazon ECR Public|json|2020-10-30|api.ecr-public|SpencerFrontendService|
ecs|ECS|Amazon ECS|json|2014-11-13|ecs|AmazonEC2ContainerServiceV20141113|
elasticfilesystem|EFS|EFS|rest-json|2015-02-01|elasticfilesystem||
eks|EKS|Amazon EKS|rest-json|2017-11-01|eks||
eks-auth|EKS Auth|Amazon EKS Auth|rest-json|2023-11-26|eks-auth||eks-auth.{region}.api.aws
elasticache|ElastiCache|Amazon ElastiCache|query|2015-02-02|elasticache||
elasticbeanstalk|Elastic Beanstalk|Elastic Beanstalk|query|2010-12-01|elasticbeanstalk||
elasticloadbalancing|Elastic Load Balancing|Elastic Load Balancing|query|2012-06-01|elasticloadbalancing||
elasticloadbalancing|Elastic Load Balancing v2|Elastic Load Balancing v2|query|2015-12-01|elasticloadbalancing||
elemental-inference|ElementalInference|AWS Elemental Inference|rest-json|2018-11-14|elemental-inference||
elasticmapreduce|EMR|Amazon EMR|json|2009-03-31|elasticmapreduce|ElasticMapReduce|
emr-containers|EMR containers|Amazon EMR Containers|rest-json|2020-10-01|emr-containers||
emr-serverless|EMR Serverless|EMR Serverless|rest-json|2021-07-13|emr-serverless||
entityresolution|EntityResolution|AWSEntityResolution|rest-json|2018-05-10|entityresolution||
es|Elasticsearch Service|Amazon Elasticsearch Service|rest-json|2015-01-01|es||
events|EventBridge|Amazon EventBridge|json|2015-10-07|events|AWSEvents|
evs|evs|EVS|json|2023-07-27|evs|AmazonElasticVMwareService|
finspace|finspace|finspace|rest-json|2021-03-12|finspace||
finspace-api|finspace data|FinSpace Data|rest-json|2020-07-13|finspace-api||
firehose|Firehose|Firehose|json|2015-08-04|firehose|Firehose_20150804|
fis|fis|FIS|rest-json|2020-12-01|fis||
fms|FMS|FMS|json|2018-01-01|fms|AWSFMS_20180101|
forecast|forecast|Amazon Forecast Service|json|2018-06-26|forecast|AmazonForecast|
forecast|forecastquery|Amazon Forecast Query Service|json|2018-06-26|forecastquery|AmazonForecastRuntime|
frauddetector|FraudDetector|Amazon Fraud Detector|json|2019-11-15|frauddetector|AWSHawksNestServiceFacade|
freetier|FreeTier|AWS Free Tier|json|2023-09-07|freetier|AWSFreeTierService|
fsx|FSx|Amazon FSx|json|2018-03-01|fsx|AWSSimbaAPIService_v20180301|
gamelift|GameLift|Amazon GameLift|smithy-rpc-v2-cbor|2015-10-01|gamelift|GameLift|
gameliftstreams|GameLiftStreams|Amazon GameLift Streams|rest-json|2018-05-10|gameliftstreams||gameliftstreams.{region}.api.aws
geo-maps|Geo Maps|Amazon Location Service Maps V2|rest-json|2020-11-19|geo-maps||
geo-places|Geo Places|Amazon Location Service Places V2|rest-json|2020-11-19|geo-places||
geo-routes|Geo Routes|Amazon Location Service Routes V2|rest-json|2020-11-19|geo-routes||
glacier|Glacier|Amazon Glacier|rest-json|2012-06-01|glacier||
globalaccelerator|Global Accelerator|AWS Global Accelerator|json|2018-08-08|globalaccelerator|GlobalAccelerator_V20180706|
glue|Glue|AWS Glue|json|2017-03-31|glue|AWSGlue|
grafana|grafana|Amazon Managed Grafana|rest-json|2020-08-18|grafana||
greengrass|Greengrass|AWS Greengrass|rest-json|2017-06-07|greengrass||
greengrass|GreengrassV2|AWS GreengrassV2|rest-json|2020-11-30|greengrass||
groundstation|GroundStation|AWS Ground Station|rest-json|2019-05-23|groundstation||
guardduty|GuardDuty|Amazon GuardDuty|rest-json|2017-11-28|guardduty||
health|Health|AWSHealth|json|2016-08-04|health|AWSHealth_20160804|global.health.amazonaws.com
healthlake|HealthLake|HealthLake|json|2017-07-01|healthlake|HealthLake|
iam|IAM|IAM|query|2010-05-08|iam||iam.amazonaws.com
identitystore|identitystore|IdentityStore|json|2020-06-15|identitystore|AWSIdentityStore|
imagebuilder|imagebuilder|imagebuilder|rest-json|2019-12-02|imagebuilder||
importexport|ImportExport|AWS Import/Export|query|2010-06-01|importexport||importexport.amazonaws.com
inspector|Inspector|Amazon Inspector|json|2016-02-16|inspector|InspectorService|
inspector-scan|Inspector Scan|inspector-scan|rest-json|2023-08-08|inspector-scan||
inspector2|Inspector2|Inspector2|rest-json|2020-06-08|inspector2||
interconnect|Interconnect|Interconnect|smithy-rpc-v2-cbor|2022-07-26|interconnect|Interconnect|
internetmonitor|InternetMonitor|Amazon CloudWatch Internet Monitor|rest-json|2021-06-03|internetmonitor||internetmonitor.{region}.api.aws
invoicing|Invoicing|AWS Invoicing|json|2024-12-01|invoicing|Invoicing|
iot|IoT|AWS IoT|rest-json|2015-05-28|iot||
iotdata|IoT Data Plane|AWS IoT Data Plane|rest-json|2015-05-28|data-ats.iot||
iot-jobs-data|IoT Jobs Data Plane|AWS IoT Jobs Data Plane|rest-json|2017-09-29|data.jobs.iot||
iotmanagedintegrations|IoT Managed Integrations|Managed integrations for AWS IoT Device Management|rest-json|2025-03-03|api.iotmanagedintegrations||
iotdeviceadvisor|IotDeviceAdvisor|AWSIoTDeviceAdvisor|rest-json|2020-09-18|api.iotdeviceadvisor||
iotevents|IoT Events|AWS IoT Events|rest-json|2018-07-27|iotevents||
ioteventsdata|IoT Events Data|AWS IoT Events Data|rest-json|2018-10-23|data.iotevents||
iotfleetwise|IoTFleetWise|AWS IoT FleetWise|json|2021-06-17|iotfleetwise|IoTAutobahnControlPlane|
IoTSecuredTunneling|IoTSecureTunneling|AWS IoT Secure Tunneling|json|2018-10-05|api.tunneling.iot|IoTSecuredTunneling|
iotsitewise|IoTSiteWise|AWS IoT SiteWise|rest-json|2019-12-02|iotsitewise||
iotthingsgraph|IoTThingsGraph|AWS IoT Things Graph|json|2018-09-06|iotthingsgraph|IotThingsGraphFrontEndService|
iottwinmaker|IoTTwinMaker|AWS IoT TwinMaker|rest-json|2021-11-29|iottwinmaker||
iotwireless|IoT Wireless|AWS IoT Wireless|rest-json|2020-11-22|api.iotwireless||
ivs|ivs|Amazon IVS|rest-json|2020-07-14|ivs||
ivs|IVS RealTime|ivsrealtime|rest-json|2020-07-14|ivsrealtime||
ivschat|ivschat|ivschat|rest-json|2020-07-14|ivschat||
kafka|Kafka|Kafka|rest-json|2018-11-14|kafka||
kafkaconnect|KafkaConnect|Kafka Connect|rest-json|2021-09-14|kafkaconnect||
kendra|kendra|kendra|json|2019-02-03|kendra|AWSKendraFrontendService|
kendra-ranking|Kendra Ranking|Kendra Ranking|json|2022-10-19|kendra-ranking|AWSKendraRerankingFrontendService|kendra-ranking.{region}.api.aws
cassandra|Keyspaces|Amazon Keyspaces|json|2022-02-10|cassandra|KeyspacesService|
cassandra|KeyspacesStreams|Amazon Keyspaces Streams|json|2024-09-09|cassandra-streams|KeyspacesStreams|
kinesis|Kinesis|Kinesis|json|2013-12-02|kinesis|Kinesis_20131202|
kinesisvideo|Kinesis Video Archived Media|Kinesis Video Archived Media|rest-json|2017-09-30|kinesisvideo||
kinesisvideo|Kinesis Video Media|Kinesis Video Media|rest-json|2017-09-30|kinesisvideo||
kinesisvideo|Kinesis Video Signaling|Amazon Kinesis Video Signaling Channels|rest-json|2019-12-04|kinesisvideo||
kinesisvideo|Kinesis Video WebRTC Storage|Amazon Kinesis Video WebRTC Storage|rest-json|2018-05-10|kinesisvideo||
kinesisanalytics|Kinesis Analytics|Kinesis Analytics|json|2015-08-14|kinesisanalytics|KinesisAnalytics_20150814|
kinesisanalytics|Kinesis Analytics V2|Kinesis Analytics V2|json|2018-05-23|kinesisanalytics|KinesisAnalytics_20180523|
kinesisvideo|Kinesis Video|Kinesis Video|rest-json|2017-09-30|kinesisvideo||
kms|KMS|KMS|json|2014-11-01|kms|TrentService|
lakeformation|LakeFormation|AWS Lake Formation|rest-json|2017-03-31|lakeformation||
lambda|Lambda|AWS Lambda|rest-json|2015-03-31|lambda||
launchwizard|Launch Wizard|AWS Launch Wizard|rest-json|2018-05-10|launchwizard||
lex|Lex Model Building Service|Amazon Lex Model Building Service|rest-json|2017-04-19|models.lex||
lex|Lex Runtime Service|Amazon Lex Runtime Service|rest-json|2016-11-28|runtime.lex||
lex|Lex Models V2|Lex Models V2|rest-json|2020-08-07|models-v2-lex||
lex|Lex Runtime V2|Lex Runtime V2|rest-json|2020-08-07|runtime-v2-lex||
license-manager|License Manager|AWS License Manager|json|2018-08-01|license-manager|AWSLicenseManager|
license-manager-linux-subscriptions|License Manager Linux Subscriptions|AWS License Manager Linux Subscriptions|rest-json|2018-05-10|license-manager-linux-subscriptions||
license-manager-user-subscriptions|License Manager User Subscriptions|AWS License Manager User Subscriptions|rest-json|2018-05-10|license-manager-user-subscriptions||
lightsail|Lightsail|Amazon Lightsail|json|2016-11-28|lightsail|Lightsail_20161128|
geo|Location|Amazon Location Service|rest-json|2020-11-19|geo||
logs|CloudWatch Logs|Amazon CloudWatch Logs|json|2014-03-28|logs|Logs_20140328|
lookoutequipment|LookoutEquipment|LookoutEquipment|json|2020-12-15|lookoutequipment|AWSLookoutEquipmentFrontendService|
m2|m2|AWSMainframeModernization|rest-json|2021-04-28|m2||
machinelearning|Machine Learning|Amazon Machine Learning|json|2014-12-12|machinelearning|AmazonML_20141212|
macie2|Macie2|Amazon Macie 2|rest-json|2020-01-01|macie2||
ses|MailManager|MailManager|json|2023-10-17|mail-manager|MailManagerSvc|
managedblockchain|ManagedBlockchain|ManagedBlockchain|rest-json|2018-09-24|managedblockchain||
managedblockchain-query|ManagedBlockchain Query|Amazon Managed Blockchain Query|rest-json|2023-05-04|managedblockchain-query||
aws-marketplace|Marketplace Agreement|Agreement Service|json|2020-03-01|agreement-marketplace|AWSMPCommerceService_v20200301|
aws-marketplace|Marketplace Catalog|AWS Marketplace Catalog|rest-json|2018-09-17|catalog.marketplace||
aws-marketplace|Marketplace Deployment|AWS Marketplace Deployment Service|rest-json|2023-01-25|deployment-marketplace||
aws-marketplace|Marketplace Discovery|Marketplace Discovery|rest-json|2026-02-05|discovery-marketplace||
aws-marketplace|Marketplace Entitlement Service|AWS Marketplace Entitlement Service|smithy-rpc-v2-cbor|2017-01-11|entitlement.marketplace|AWSMPEntitlementService|
aws-marketplace|Marketplace Reporting|AWS Marketplace Reporting Service|rest-json|2018-05-10|reporting-marketplace||
marketplacecommerceanalytics|Marketplace Commerce Analytics|AWS Marketplace Commerce Analytics|json|2015-07-01|marketplacecommerceanalytics|MarketplaceCommerceAnalytics20150701|
mediaconnect|MediaConnect|AWS MediaConnect|rest-json|2018-11-14|mediaconnect||
mediaconvert|MediaConvert|MediaConvert|rest-json|2017-08-29|mediaconvert||
medialive|MediaLive|MediaLive|rest-json|2017-10-14|medialive||
mediapackage|MediaPackage|MediaPackage|rest-json|2017-10-12|mediapackage||
mediapackage-vod|MediaPackage Vod|MediaPackage Vod|rest-json|2018-11-07|mediapackage-vod||
mediapackagev2|MediaPackageV2|mediapackagev2|rest-json|2022-12-25|mediapackagev2||
mediastore|MediaStore|MediaStore|json|2017-09-01|mediastore|MediaStore_20170901|
mediastore|MediaStore Data|MediaStore Data|rest-json|2017-09-01|data.mediastore||
mediatailor|MediaTailor|MediaTailor|rest-json|2018-04-23|api.mediatailor||
medical-imaging|Medical Imaging|AWS Health Imaging|rest-json|2023-07-19|medical-imaging||
memorydb|MemoryDB|Amazon MemoryDB|json|2021-01-01|memory-db|AmazonMemoryDB|
aws-marketplace|Marketplace Metering|AWSMarketplace Metering|json|2016-01-14|metering.marketplace|AWSMPMeteringService|
mgh|Migration Hub|AWS Migration Hub|json|2017-05-31|mgh|AWSMigrationHub|
mgn|mgn|mgn|rest-json|2020-02-26|mgn||
refactor-spaces|Migration Hub Refactor Spaces|AWS Migration Hub Refactor Spaces|rest-json|2021-10-26|refactor-spaces||
mgh|MigrationHub Config|AWS Migration Hub Config|json|2019-06-30|migrationhub-config|AWSMigrationHubMultiAccountService|
migrationhub-orchestrator|MigrationHubOrchestrator|AWS Migration Hub Orchestrator|rest-json|2021-08-28|migrationhub-orchestrator||
migrationhub-strategy|MigrationHubStrategy|Migration Hub Strategy Recommendations|rest-json|2020-02-19|migrationhub-strategy||
mpa|MPA|AWS Multi-party Approval|rest-json|2022-07-26|mpa||
mq|mq|AmazonMQ|rest-json|2017-11-27|mq||
mturk-requester|MTurk|Amazon MTurk|json|2017-01-17|mturk-requester|MTurkRequesterServiceV20170117|
airflow|MWAA|AmazonMWAA|rest-json|2020-07-01|airflow||
airflow-serverless|MWAA Serverless|AmazonMWAAServerless|json|2024-07-26|airflow-serverless|AmazonMWAAServerless|
rds|Neptune|Amazon Neptune|query|2014-10-31|rds||
neptune-graph|Neptune Graph|Neptune Graph|rest-json|2023-11-29|neptune-graph||
neptune-db|neptunedata|Amazon NeptuneData|rest-json|2023-08-01|neptune-db||
network-firewall|Network Firewall|Network Firewall|json|2020-11-12|network-firewall|NetworkFirewall_20201112|
networkflowmonitor|NetworkFlowMonitor|Network Flow Monitor|rest-json|2023-04-19|networkflowmonitor||
networkmanager|NetworkManager|NetworkManager|rest-json|2019-07-05|networkmanager||networkmanager.us-west-2.amazonaws.com
networkmonitor|NetworkMonitor|Amazon CloudWatch Network Monitor|rest-json|2023-08-01|networkmonitor||
notifications|Notifications|AWS User Notifications|rest-json|2018-05-10|notifications||notifications.{region}.api.aws
notifications-contacts|NotificationsContacts|AWS User Notifications Contacts|rest-json|2018-05-10|notifications-contacts||notifications-contacts.us-east-1.api.aws
nova-act|Nova Act|Nova Act Service|rest-json|2025-08-22|nova-act||
oam|OAM|CloudWatch Observability Access Manager|rest-json|2022-06-10|oam||
observabilityadmin|ObservabilityAdmin|CloudWatch Observability Admin Service|rest-json|2018-05-10|observabilityadmin||
odb|odb|odb|json|2024-08-20|odb|Odb|
omics|Omics|Amazon Omics|rest-json|2022-11-28|omics||
es|OpenSearch|Amazon OpenSearch Service|rest-json|2021-01-01|es||
aoss|OpenSearchServerless|OpenSearch Service Serverless|json|2021-11-01|aoss|OpenSearchServerless|
organizations|Organizations|Organizations|json|2016-11-28|organizations|AWSOrganizationsV20161128|organizations.us-east-1.amazonaws.com
osis|OSIS|Amazon OpenSearch Ingestion|rest-json|2022-01-01|osis||
outposts|Outposts|Outposts|rest-json|2019-12-03|outposts||
panorama|Panorama|Panorama|rest-json|2019-07-24|panorama||
partnercentral-account|PartnerCentral Account|Partner Central Account API|json|2025-04-04|partnercentral-account|PartnerCentralAccount|
partnercentral-benefits|PartnerCentral Benefits|PartnerCentral Benefits|json|2018-05-10|partnercentral-benefits|PartnerCentralBenefitsService|
partnercentral-channel|PartnerCentral Channel|Partner Central Channel API|json|2024-03-18|partnercentral-channel|PartnerCentralChannel|
partnercentral-selling|PartnerCentral Selling|Partner Central Selling API|json|2022-07-26|partnercentral-selling|AWSPartnerCentralSelling|
payment-cryptography|Payment Cryptography|Payment Cryptography Control Plane|json|2021-09-14|controlplane.payment-cryptography|PaymentCryptographyControlPlane|
payment-cryptography|Payment Cryptography Data|Payment Cryptography Data Plane|rest-json|2022-02-03|dataplane.payment-cryptography||
pca-connector-ad|Pca Connector Ad|PcaConnectorAd|rest-json|2018-05-10|pca-connector-ad||
pca-connector-scep|Pca Connector Scep|Private CA Connector for SCEP|rest-json|2018-05-10|pca-connector-scep||
pcs|PCS|AWS Parallel Computing Service|json|2023-02-10|pcs|AWSParallelComputingService|
personalize|Personalize|Amazon Personalize|json|2018-05-22|personalize|AmazonPersonalize|
personalize|Personalize Events|Amazon Personalize Events|rest-json|2018-03-22|personalize-events||
personalize|Personalize Runtime|Amazon Personalize Runtime|rest-json|2018-05-22|personalize-runtime||
pi|PI|AWS PI|json|2018-02-27|pi|PerformanceInsightsv20180227|
mobiletargeting|Pinpoint|Amazon Pinpoint|rest-json|2016-12-01|pinpoint||
ses|Pinpoint Email|Pinpoint Email|rest-json|2018-07-26|email||
sms-voice|Pinpoint SMS Voice|Pinpoint SMS Voice|rest-json|2018-09-05|sms-voice.pinpoint||
sms-voice|Pinpoint SMS Voice V2|Amazon Pinpoint SMS Voice V2|json|2022-03-31|sms-voice|PinpointSMSVoiceV2|
pipes|Pipes|Amazon EventBridge Pipes|rest-json|2015-10-07|pipes||
polly|Polly|Amazon Polly|rest-json|2016-06-10|polly||
pricing|Pricing|AWS Pricing|json|2017-10-15|api.pricing|AWSPriceListService|
proton|Proton|AWS Proton|json|2020-07-20|proton|AwsProton20200720|
qapps|QApps|QApps|rest-json|2023-11-27|data.qapps||
qbusiness|QBusiness|QBusiness|rest-json|2023-11-27|qbusiness||qbusiness.{region}.api.aws
wisdom|QConnect|Amazon Q Connect|rest-json|2020-10-19|wisdom||
quicksight|QuickSight|Amazon QuickSight|rest-json|2018-04-01|quicksight||
ram|RAM|RAM|rest-json|2018-01-04|ram||
rbin|rbin|Amazon Recycle Bin|rest-json|2021-06-15|rbin||
rds|RDS|Amazon RDS|query|2014-10-31|rds||
rds-data|RDS Data|AWS RDS DataService|rest-json|2018-08-01|rds-data||
redshift|Redshift|Amazon Redshift|query|2012-12-01|redshift||
redshift-data|Redshift Data|Redshift Data API Service|json|2019-12-20|redshift-data|RedshiftData|
redshift-serverless|Redshift Serverless|Redshift Serverless|json|2021-04-21|redshift-serverless|RedshiftServerless|
rekognition|Rekognition|Amazon Rekognition|json|2016-06-27|rekognition|RekognitionService|
repostspace|repostspace|AWS re:Post Private|rest-json|2022-05-13|repostspace||
resiliencehub|resiliencehub|AWS Resilience Hub|rest-json|2020-04-30|resiliencehub||
resource-explorer-2|Resource Explorer 2|AWS Resource Explorer|rest-json|2022-07-28|resource-explorer-2||
resource-groups|Resource Groups|Resource Groups|rest-json|2017-11-27|resource-groups||
tagging|Resource Groups Tagging API|AWS Resource Groups Tagging API|json|2017-01-26|tagging|ResourceGroupsTaggingAPI_20170126|
rolesanywhere|RolesAnywhere|IAM Roles Anywhere|rest-json|2018-05-10|rolesanywhere||
route53|Route 53|Route 53|rest-xml|2013-04-01|route53||route53.amazonaws.com
route53-recovery-cluster|Route53 Recovery Cluster|Route53 Recovery Cluster|json|2019-12-02|route53-recovery-cluster|ToggleCustomerAPI|
route53-recovery-control-config|Route53 Recovery Control Config|AWS Route53 Recovery Control Config|rest-json|2020-11-02|route53-recovery-control-config||
route53-recovery-readiness|Route53 Recovery Readiness|AWS Route53 Recovery Readiness|rest-json|2019-12-02|route53-recovery-readiness||
route53domains|Route 53 Domains|Amazon Route 53 Domains|json|2014-05-15|route53domains|Route53Domains_v20140515|
route53globalresolver|Route53GlobalResolver|Amazon Route 53 Global Resolver|rest-json|2022-09-27|route53globalresolver||
route53profiles|Route53Profiles|Route 53 Profiles|rest-json|2018-05-10|route53profiles||
route53resolver|Route53Resolver|Route53Resolver|json|2018-04-01|route53resolver|Route53Resolver|
rtbfabric|RTBFabric|RTBFabric|rest-json|2023-05-15|rtbfabric||
rum|RUM|CloudWatch RUM|rest-json|2018-05-10|rum||
s3|S3|Amazon S3|rest-xml|2006-03-01|s3||
s3|S3 Control|AWS S3 Control|rest-xml|2018-08-20|s3-control||
s3files|S3Files|Amazon S3 Files|rest-json|2025-05-05|s3files||
s3-outposts|S3Outposts|Amazon S3 Outposts|rest-json|2017-07-25|s3-outposts||
s3tables|S3Tables|Amazon S3 Tables|rest-json|2018-05-10|s3tables||
s3vectors|S3Vectors|Amazon S3 Vectors|rest-json|2025-07-15|s3vectors||
sagemaker|SageMaker|SageMaker|json|2017-07-24|api.sagemaker|SageMaker|
sagemaker|SageMaker A2I Runtime|Amazon Augmented AI Runtime|rest-json|2019-11-07|a2i-runtime.sagemaker||
sagemaker|Sagemaker Edge|Amazon Sagemaker Edge Manager|rest-json|2020-09-23|edge.sagemaker||
sagemaker|SageMaker FeatureStore Runtime|Amazon SageMaker Feature Store Runtime|rest-json|2020-07-01|featurestore-runtime.sagemaker||
sagemaker-geospatial|SageMaker Geospatial|Amazon SageMaker geospatial capabilities|rest-json|2020-05-27|sagemaker-geospatial||
sagemaker|SageMaker Metrics|SageMaker Metrics|rest-json|2022-09-30|metrics.sagemaker||
sagemaker|SageMaker Runtime|Amazon SageMaker Runtime|rest-json|2017-05-13|runtime.sagemaker||
savingsplans|savingsplans|AWSSavingsPlans|rest-json|2019-06-28|savingsplans||savingsplans.amazonaws.com
scheduler|Scheduler|Amazon EventBridge Scheduler|rest-json|2021-06-30|scheduler||
schemas|schemas|Schemas|rest-json|2019-12-02|schemas||
sdb|SimpleDB|Amazon SimpleDB|query|2009-04-15|sdb||
secretsmanager|Secrets Manager|AWS Secrets Manager|json|2017-10-17|secretsmanager|secretsmanager|
security-ir|Security IR|Security Incident Response|rest-json|2018-05-10|security-ir||
securityagent|SecurityAgent|AWS Security Agent|rest-json|2025-09-06|securityagent||
securityhub|SecurityHub|AWS SecurityHub|rest-json|2018-10-26|securityhub||
securitylake|SecurityLake|Amazon Security Lake|rest-json|2018-05-10|securitylake||
serverlessrepo|ServerlessApplicationRepository|AWSServerlessApplicationRepository|rest-json|2017-09-08|serverlessrepo||
servicequotas|Service Quotas|Service Quotas|json|2019-06-24|servicequotas|ServiceQuotasV20190624|
servicecatalog|Service Catalog|AWS Service Catalog|json|2015-12-10|servicecatalog|AWS242ServiceCatalogService|
servicecatalog|Service Catalog AppRegistry|AppRegistry|rest-json|2020-06-24|servicecatalog-appregistry||
servicediscovery|ServiceDiscovery|ServiceDiscovery|json|2017-03-14|servicediscovery|Route53AutoNaming_v20170314|
ses|SES|Amazon SES|query|2010-12-01|email||
ses|SESv2|Amazon SES V2|rest-json|2019-09-27|email||
shield|Shield|AWS Shield|json|2016-06-02|shield|AWSShield_20160616|shield.us-east-1.amazonaws.com
signer|signer|signer|rest-json|2017-08-25|signer||
signer|Signer Data|AWS Signer Data Plane|rest-json|2017-08-25|data-signer||
signin|Signin|AWS Sign-In Service|rest-json|2023-01-01|signin||
sdb|SimpleDBv2|Amazon SimpleDB v2|rest-json|2025-09-26|sdb||
simspaceweaver|SimSpaceWeaver|AWS SimSpace Weaver|rest-json|2022-10-28|simspaceweaver||
sms-voice|Pinpoint SMS Voice|Pinpoint SMS Voice|rest-json|2018-09-05|sms-voice.pinpoint||
snow-device-management|Snow Device Management|AWS Snow Device Management|rest-json|2021-08-04|snow-device-management||
snowball|Snowball|Amazon Snowball|smithy-rpc-v2-cbor|2016-06-30|snowball|AWSIESnowballJobManagementService|
sns|SNS|Amazon SNS|query|2010-03-31|sns||
social-messaging|SocialMessaging|AWS End User Messaging Social|rest-json|2024-01-01|social-messaging||
sqs|SQS|Amazon SQS|json|2012-11-05|sqs|AmazonSQS|
ssm|SSM|Amazon SSM|json|2014-11-06|ssm|AmazonSSM|
ssm-contacts|SSM Contacts|SSM Contacts|json|2021-05-03|ssm-contacts|SSMContacts|
ssm-guiconnect|SSM GuiConnect|AWS SSM-GUIConnect|rest-json|2021-05-01|ssm-guiconnect||
ssm-incidents|SSM Incidents|SSM Incidents|rest-json|2018-05-10|ssm-incidents||
ssm-quicksetup|SSM QuickSetup|AWS Systems Manager QuickSetup|rest-json|2018-05-10|ssm-quicksetup||
ssm-sap|Ssm Sap|SsmSap|rest-json|2018-05-10|ssm-sap||
awsssoportal|SSO|SSO|rest-json|2019-06-10|portal.sso||
sso|SSO Admin|SSO Admin|json|2020-07-20|sso|SWBExternalService|
sso-oauth|SSO OIDC|SSO OIDC|rest-json|2019-06-10|oidc||
states|SFN|AWS SFN|json|2016-11-23|states|AWSStepFunctions|
storagegateway|Storage Gateway|AWS Storage Gateway|json|2013-06-30|storagegateway|StorageGateway_20130630|
sts|STS|AWS STS|query|2011-06-15|sts||
scn|SupplyChain|AWS Supply Chain|rest-json|2024-01-01|scn||
support|Support|AWS Support|json|2013-04-15|support|AWSSupport_20130415|
supportapp|Support App|SupportApp|rest-json|2021-08-20|supportapp||
sustainability|Sustainability|AWS Sustainability|rest-json|2018-05-10|sustainability||
swf|SWF|Amazon SWF|json|2012-01-25|swf|SimpleWorkflowService|
synthetics|synthetics|Synthetics|rest-json|2017-10-11|synthetics||
tax|TaxSettings|Tax Settings|rest-json|2018-05-10|tax||tax.us-east-1.amazonaws.com
textract|Textract|Amazon Textract|json|2018-06-27|textract|Textract|
timestream-influxdb|Timestream InfluxDB|Timestream InfluxDB|json|2023-01-27|timestream-influxdb|AmazonTimestreamInfluxDB|
timestream|Timestream Query|Timestream Query|json|2018-11-01|query.timestream|Timestream_20181101|
timestream|Timestream Write|Timestream Write|json|2018-11-01|ingest.timestream|Timestream_20181101|
tnb|tnb|AWS Telco Network Builder|rest-json|2008-10-21|tnb||
transcribe|Transcribe|Amazon Transcribe Service|json|2017-10-26|transcribe|Transcribe|
transfer|Transfer|AWS Transfer|json|2018-11-05|transfer|TransferService|
translate|Translate|Amazon Translate|json|2017-07-01|translate|AWSShineFrontendService_20170701|
trustedadvisor|TrustedAdvisor|TrustedAdvisor Public API|rest-json|2022-09-15|trustedadvisor||
uxc|uxc|AWS User Experience Customization|rest-json|2024-07-01|uxc||
verifiedpermissions|VerifiedPermissions|Amazon Verified Permissions|json|2021-12-01|verifiedpermissions|VerifiedPermissions|
voiceid|Voice ID|Amazon Voice ID|json|2021-09-27|voiceid|VoiceID|
vpc-lattice|VPC Lattice|Amazon VPC Lattice|rest-json|2022-11-30|vpc-lattice||
waf|WAF|WAF|json|2015-08-24|waf|AWSWAF_20150824|waf.amazonaws.com
waf-regional|WAF Regional|WAF Regional|json|2016-11-28|waf-regional|AWSWAF_Regional_20161128|
wafv2|WAFV2|WAFV2|json|2019-07-29|wafv2|AWSWAF_20190729|
wellarchitected|WellArchitected|Well-Architected|rest-json|2020-03-31|wellarchitected||
wickr|Wickr|AWS Wickr Admin API|rest-json|2024-02-01|admin.wickr||
wisdom|Wisdom|Amazon Connect Wisdom Service|rest-json|2020-10-19|wisdom||
workdocs|WorkDocs|Amazon WorkDocs|rest-json|2016-05-01|workdocs||
workmail|WorkMail|Amazon WorkMail|json|2017-10-01|workmail|WorkMailService|
workmailmessageflow|WorkMailMessageFlow|Amazon WorkMail Message Flow|rest-json|2019-05-01|workmailmessageflow||
workspaces|WorkSpaces|Amazon WorkSpaces|json|2015-04-08|workspaces|WorkspacesService|
workspaces-instances|Workspaces Instances|Amazon Workspaces Instances|json|2022-07-26|workspaces-instances|EUCMIFrontendAPIService|
thinclient|WorkSpaces Thin Client|Amazon WorkSpaces Thin Client|rest-json|2023-08-22|thinclient||
workspaces-web|WorkSpaces Web|Amazon WorkSpaces Web|rest-json|2020-07-08|workspaces-web||
xray|XRay|AWS X-Ray|rest-json|2016-04-12|xray||
`
