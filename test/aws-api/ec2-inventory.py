"""Asks EC2 what tools ask that take stock of an account, and holds each answer against botocore's own description.

Usage: ec2-inventory.py ENDPOINT. Prints what was seen as JSON.
"""
import json
import sys
import xml.etree.ElementTree as ElementTree

from botocore import config, exceptions, session

unknown = []


def hold(element, shape, path):
    """Every element is a member that the description has, at its place."""
    if shape.type_name == 'list':
        for item in element:
            hold(item, shape.member, f'{path}[]')
        return
    if shape.type_name != 'structure':
        return
    members = {member.serialization.get('name', name): member for name, member in shape.members.items()}
    for child in element:
        name = child.tag.split('}')[-1]
        if name in members:
            hold(child, members[name], f'{path}.{name}')
        elif name != 'requestId':
            unknown.append(f'{path}.{name}')


def after_call(http_response, model, **_rest):
    if http_response.status_code == 200 and model.output_shape is not None:
        hold(ElementTree.fromstring(http_response.content), model.output_shape, model.name)


client = session.get_session().create_client(
    'ec2', region_name='us-east-1', endpoint_url=sys.argv[1], aws_access_key_id='000000000000',
    aws_secret_access_key='hsmlab', config=config.Config(retries={'max_attempts': 0}))
client.meta.events.register('after-call.ec2', after_call)


def refusal(call, **parameters):
    """Code and status of what is refused."""
    try:
        call(**parameters)
    except exceptions.ClientError as error:
        return [error.response['Error']['Code'], error.response['ResponseMetadata']['HTTPStatusCode']]
    return None


def values(page, key, name):
    return [one[name] for one in page[key]]


vpc = client.create_vpc(CidrBlock='10.1.0.0/16')['Vpc']['VpcId']
subnet = client.create_subnet(VpcId=vpc, CidrBlock='10.1.0.0/24', AvailabilityZoneId='use1-az2')['Subnet']
table = client.create_route_table(VpcId=vpc)['RouteTable']['RouteTableId']
client.associate_route_table(RouteTableId=table, SubnetId=subnet['SubnetId'])
gateway = client.create_internet_gateway()['InternetGateway']['InternetGatewayId']
client.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
client.create_route(RouteTableId=table, DestinationCidrBlock='0.0.0.0/0', GatewayId=gateway)
address = client.allocate_address(Domain='vpc')
nat = client.create_nat_gateway(SubnetId=subnet['SubnetId'], AllocationId=address['AllocationId'])['NatGateway']
acl = client.create_network_acl(VpcId=vpc)['NetworkAcl']['NetworkAclId']
client.create_network_acl_entry(
    NetworkAclId=acl, RuleNumber=7, Protocol='6', RuleAction='deny', Egress=False, CidrBlock='0.0.0.0/0',
    PortRange={'From': 22, 'To': 22})
client.create_tags(Resources=[vpc, nat['NatGatewayId']], Tags=[{'Key': 'stage', 'Value': 'test & more'}])

listing = [
    'account_attributes', 'addresses', 'addresses_attribute', 'availability_zones', 'customer_gateways', 'dhcp_options',
    'egress_only_internet_gateways', 'flow_logs', 'hosts', 'images', 'instance_status', 'instances', 'internet_gateways',
    'key_pairs', 'launch_templates', 'managed_prefix_lists', 'nat_gateways', 'network_acls', 'network_interfaces',
    'placement_groups', 'prefix_lists', 'regions', 'reserved_instances', 'route_tables', 'security_group_rules',
    'security_groups', 'snapshots', 'spot_instance_requests', 'subnets', 'tags', 'transit_gateway_attachments',
    'transit_gateway_vpc_attachments', 'transit_gateways', 'volumes', 'vpc_endpoints', 'vpc_peering_connections', 'vpcs',
    'vpn_connections', 'vpn_gateways',
]
for name in listing:
    getattr(client, f'describe_{name}')()

pages = client.get_paginator('describe_security_group_rules').paginate(PaginationConfig={'PageSize': 5})
for number in range(8):
    client.create_security_group(GroupName=f'group-{number}', Description='one of many', VpcId=vpc)
on_pages = [len(page['SecurityGroupRules']) for page in pages]

print(json.dumps({
    'unknown': unknown,
    'regions': values(client.describe_regions(), 'Regions', 'RegionName'),
    'zones': values(
        client.describe_availability_zones(Filters=[{'Name': 'zone-name', 'Values': ['*b', '*c']}]),
        'AvailabilityZones', 'ZoneId'),
    'subnetZone': subnet['AvailabilityZone'],
    'instances': client.describe_instances()['Reservations'],
    'dnsSupport': client.describe_vpc_attribute(VpcId=vpc, Attribute='enableDnsSupport')['EnableDnsSupport']['Value'],
    'dnsHostnames':
        client.describe_vpc_attribute(VpcId=vpc, Attribute='enableDnsHostnames')['EnableDnsHostnames']['Value'],
    'tagged': values(
        client.describe_tags(Filters=[{'Name': 'value', 'Values': ['test & more']}]), 'Tags', 'ResourceType'),
    'pages': on_pages,
    'refusals': {
        'dry run': refusal(client.create_vpc, CidrBlock='10.2.0.0/16', DryRun=True),
        'small page': refusal(client.describe_instances, MaxResults=1),
        'bad token': refusal(client.describe_vpcs, NextToken='nonsense'),
        'unknown filter': refusal(client.describe_vpcs, Filters=[{'Name': 'colour', 'Values': ['red']}]),
        'unknown instance': refusal(client.describe_instances, InstanceIds=['i-00000000000000001']),
        'unknown region': refusal(client.describe_regions, RegionNames=['mars-east-1']),
        'reserved tag': refusal(client.create_tags, Resources=[vpc], Tags=[{'Key': 'aws:x', 'Value': ''}]),
        'gateway in use': refusal(client.detach_internet_gateway, InternetGatewayId=gateway, VpcId=vpc),
        'address in use': refusal(client.release_address, AllocationId=address['AllocationId']),
        'IPv6': refusal(client.create_vpc, CidrBlock='10.2.0.0/16', AmazonProvidedIpv6CidrBlock=True),
        'not here': refusal(client.create_image, InstanceId='i-1', Name='image'),
    },
}))
